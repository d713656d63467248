#include "server/admin/recorded.h"

#include <algorithm>
#include <exception>
#include <memory>
#include <string>
#include <utility>

#include "platform/text/utf8.h"
#include "server/common/answers.h"
#include "server/common/caller.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kRecordedBytesMax = std::size_t{4'000};

// What stands in JSON later must be text.
std::string kept_text(std::string text) {
  text.resize(std::min(text.size(), kRecordedBytesMax));
  return repaired_utf8(text);
}

// A request on its way to the endpoint.
struct deed {
  recorder with;
  kept_answer kept{};
  look seen;
  std::shared_ptr<http::handler const> endpoint;
  logbook_entry entry;
  http::request request;
  std::unique_ptr<http::responder> reply;

  void begin();
};

// Stands between the endpoint and who asked.
class recording_reply final : public http::responder {
 public:
  explicit recording_reply(deed d) : deed_{std::move(d)} {}

  // The thread that decides may be the one that answers: it does not wait for this disk.
  void respond(http::response answer) override {
    auto const last = std::make_shared<ending>(ending{std::move(deed_), std::move(answer)});
    auto& scribe = last->of.with.scribe;
    if (!scribe.run(urgency::money, [last] { last->write(); })) {
      last->tell();  // that it was asked for is written
    }
  }
  std::shared_ptr<http::event_stream> stream() override { return deed_.reply->stream(); }

 private:
  struct ending {
    deed of;
    http::response answer;

    void tell() { of.reply->respond(std::move(answer)); }
    void write() {
      try {
        of.with.book.write(entry());
      } catch (std::exception const&) {
        tell();  // it was done, and is told
        throw;   // the pool counts it
      }
      tell();
    }
    logbook_entry entry() {
      auto out = std::move(of.entry);
      out.status = answer.status;
      if (answer.status != 400 && answer.status != 422) {
        out.asked = kept_text(of.request.body);
      }
      if (of.kept == kept_answer::whole || answer.status >= 400) {
        out.outcome = kept_text(answer.content());
      } else if (of.seen) {
        out.outcome = kept_text(of.seen(of.request));
      }
      return out;
    }
  };

  deed deed_;
};

void deed::begin() {
  try {
    auto asked = entry;
    asked.outcome = seen ? kept_text(seen(request)) : "";
    with.book.write(std::move(asked));
  } catch (std::exception const&) {
    reply->respond(refused(refusal_code::overloaded));
    throw;  // the pool counts it
  }
  auto const handle = endpoint;  // all else goes with the reply
  auto passed_on = request;
  (*handle)(std::move(passed_on), std::make_unique<recording_reply>(std::move(*this)));
}

}  // namespace

http::route recorder::recorded(http::route plain, kept_answer kept, look seen) const {
  auto const endpoint = std::make_shared<http::handler const>(std::move(plain.handle));
  plain.handle = [with = *this, kept, seen = std::move(seen), endpoint](
                     http::request&& request, std::unique_ptr<http::responder> reply) {
    auto const who = account_of(with.people, request);
    if (!who) {
      return reply->respond(refused(who.error()));
    }
    auto entry = logbook_entry{.at = with.time.now(),
                               .who = *who,
                               .peer = request.peer,
                               .what = request.method + " " + request.path,
                               .asked = {},
                               .status = 0,
                               .outcome = {}};
    auto const next = std::make_shared<deed>(
        deed{with, kept, seen, endpoint, std::move(entry), std::move(request), std::move(reply)});
    if (!with.scribe.run(urgency::money, [next] { next->begin(); })) {
      next->reply->respond(refused(refusal_code::overloaded));
    }
  };
  return plain;
}

}  // namespace chepiao::api::admin
