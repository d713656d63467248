#include "server/agency/change_stream.h"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "agency/service/numbers.h"
#include "agency/service/task_words.h"

namespace chepiao::api::cloud {
namespace {

class sse_subscriber final : public agency::change_subscriber {
 public:
  explicit sse_subscriber(std::shared_ptr<http::event_stream> stream)
      : stream_{std::move(stream)} {}

  bool send_reset() override { return stream_->send("reset", "{}", ""); }

  bool send(bureau::news const& change) override {
    auto const id = std::to_string(change.seq);
    switch (change.about) {
      case bureau::news::subject::task:
        return stream_->send("task",
                             fmt::format(R"({{"task_id":"{}","state":"{}"}})",
                                         cloud::text_of(change.task), code_of(change.state)),
                             id);
      case bureau::news::subject::terminal:
        return stream_->send(
            "terminal", fmt::format(R"({{"terminal_id":"{}"}})", cloud::text_of(change.terminal)),
            id);
      case bureau::news::subject::money:
        return stream_->send("money", "{}", id);
      case bureau::news::subject::inbox:
        break;
    }
    return stream_->send("inbox", "{}", id);
  }

  bool is_open() const override { return stream_->open(); }
  void close() override { stream_->close(); }

 private:
  std::shared_ptr<http::event_stream> stream_;
};

}  // namespace

void stream_changes(agency::change_feed& feed,
                    agency::change_filter filter,
                    std::shared_ptr<http::event_stream> stream) {
  feed.subscribe(std::move(filter), std::make_unique<sse_subscriber>(std::move(stream)));
}

}  // namespace chepiao::api::cloud
