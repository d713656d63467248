#include "server/compat12306/order_reading.h"

#include <algorithm>
#include <charconv>
#include <memory>

#include "platform/text/json_members.h"
#include "server/compat12306/told.h"

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

constexpr auto kOrdersPerCall = std::size_t{100};
constexpr auto kOrdersPerPage = std::size_t{50};

// Asks for one part after the other, until there is enough or no more.
class order_walk : public std::enable_shared_from_this<order_walk> {
 public:
  using teller = std::move_only_function<void(json::array, bool)>;

  order_walk(desk const& d, http::request from, order_reach reach, reply_to reply, teller tell)
      : desk_{d},
        from_{std::move(from)},
        reach_{std::move(reach)},
        reply_{std::move(reply)},
        tell_{std::move(tell)} {}

  void ask(std::string cursor = {}) {
    auto const part = std::min(kOrdersPerCall, reach_.orders_max - all_.size());
    desk_.v1(from_,
             {.operation = "GET /api/v1/orders",
              .query = {{"limit", std::to_string(part)}, {"cursor", std::move(cursor)}}},
             [self = shared_from_this()](inner_answer got) { self->take(std::move(got)); });
  }

 private:
  void take(inner_answer got) {
    if (!got.is_good()) {
      return reply_->respond(std::move(got.raw));
    }
    for (auto& each : got.body.at("orders").get_array()) {
      if (string_at(each.get_object(), "created_at").substr(0, reach_.first_day.size()) <
          reach_.first_day) {
        return finish(false);
      }
      all_.push_back(std::move(each));
    }
    auto const next = std::string{got.text("next_cursor")};
    if (next.empty() || all_.size() >= reach_.orders_max) {
      return finish(!next.empty());
    }
    ask(next);
  }

  void finish(bool more) { tell_(std::move(all_), more); }

  desk const& desk_;
  http::request const from_;
  order_reach const reach_;
  reply_to const reply_;
  teller tell_;
  json::array all_;
};

std::size_t count_in(std::string_view text, std::size_t otherwise) {
  auto out = std::size_t{0};
  auto const* const end = text.data() + text.size();
  auto const [read, failed] = std::from_chars(text.data(), end, out);
  return !text.empty() && read == end && failed == std::errc{} ? out : otherwise;
}

}  // namespace

void read_orders(desk const& d,
                 asked const& a,
                 order_reach reach,
                 reply_to reply,
                 std::move_only_function<void(json::array, bool)> then) {
  std::make_shared<order_walk>(d, a.request(), std::move(reach), std::move(reply), std::move(then))
      ->ask();
}

void respond_with_orders(http::responder& reply, json::object data, bool more) {
  if (more) {
    data["more"] = true;
  }
  reply.respond(told(std::move(data)));
}

void with_orders(desk const& d,
                 asked const& a,
                 order_reach reach,
                 reply_to reply,
                 std::move_only_function<json::object(json::array)> tell) {
  auto then = [reply, tell = std::move(tell)](json::array all, bool more) mutable {
    respond_with_orders(*reply, tell(std::move(all)), more);
  };
  read_orders(d, a, std::move(reach), std::move(reply), std::move(then));
}

json::array page_of(json::array const& all, std::string_view index, std::string_view size) {
  auto const each = std::clamp(count_in(size, kOrdersPerPage), std::size_t{1}, kOrdersPerPage);
  auto const first = std::min(count_in(index, 0), all.size()) * each;
  auto out = json::array{};
  for (auto i = first; i < std::min(first + each, all.size()); ++i) {
    out.push_back(all[i]);
  }
  return out;
}

bool is_within(std::string_view day, std::string_view first, std::string_view last) {
  return (first.empty() || first <= day) && (last.empty() || day <= last);
}

}  // namespace chepiao::api::wire12306
