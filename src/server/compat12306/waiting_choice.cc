#include "server/compat12306/waiting_choice.h"

#include <algorithm>
#include <utility>

#include "platform/text/json_text.h"
#include "server/compat12306/told.h"

namespace chepiao::api::wire12306 {
namespace {

constexpr auto kCookie = std::string_view{"waiting"};
constexpr auto kKeptMax = std::size_t{20};

}  // namespace

std::vector<chosen_train> trains_in(desk const& d, std::string_view text) {
  return chosen_trains_in(d.c.accounts.signature(), d.c.schedule, text);
}

std::optional<waiting_choice> choice_of(desk const& d, asked const& a) {
  auto const kept = a.cookie(kCookie);
  auto const end = std::min(kept.find('|'), kept.size());
  auto trains = trains_in(d, kept.substr(end));
  return trains.empty() ? std::nullopt
                        : std::optional{waiting_choice{.number = std::string{kept.substr(0, end)},
                                                       .trains = std::move(trains)}};
}

void set_choice(http::response& answer, desk const& d, std::vector<chosen_train> trains) {
  trains.resize(std::min(trains.size(), kKeptMax));
  auto text = std::string{};
  append_hex(text, d.c.random.next_u64());
  text += '|';
  text += text_of(d.c.accounts.signature(), d.c.schedule, trains);
  set_cookie(answer, kCookie, text, "/otn");
}

}  // namespace chepiao::api::wire12306
