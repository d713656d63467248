#include <algorithm>
#include <chrono>

#include "cli/watch/order_once.h"
#include "cli/watch/order_words.h"
#include "cli/watch/wire_waiting.h"

// A job's place in the host's waitlist.

namespace chepiao::upstream {
namespace {

using channels::event;
using trouble_kind = trouble::kind;
using log_step = log_line::step;

constexpr auto kLineRests = seconds{600};
constexpr auto kUnpaidLasts = std::chrono::minutes{45};

bool has(std::vector<waitlist_request> const& places, std::string const& one) {
  return std::ranges::find(places, one, &waitlist_request::number) != places.end();
}

std::string still_waitlisted(std::string const& number) {
  return coded_message("still_waitlisted", fmt::format("候补订单 {} 尚未取消", number),
                       fmt::format("Waitlist order {} is not cancelled yet", number));
}

}  // namespace

void order_once::wait_in_line(found_seats const& found) {
  auto const now = with_.time.now();
  if (with_.wish.only_tell || with_.wish.is_dry || now < line_rests_until_ ||
      !with_.so_far().waiting.empty()) {
    return;
  }
  auto const by = find_buyer();
  if (!by || !is_still_wanted()) {
    return;
  }
  line_rests_until_ = now + kLineRests;
  if (!with_.records.begin_waiting(with_.wish.name, by->account->name())) {
    return;
  }
  auto* const account = by->account;
  auto const wish = wish_by(*by, found);
  auto const before = places_of(*account);
  auto joined = before ? account->act<std::string>([&](wire_session& as) {
    return join_waitlist(as, wish, with_.waiting);
  })
                       : or_trouble<std::string>{std::unexpected{before.error()}};
  if (!joined && joined.error().what == trouble_kind::not_known) {
    auto const after = places_of(*account).value_or(std::vector<waitlist_request>{});
    auto const mine = std::ranges::find_if(
        after, [&](waitlist_request const& each) { return !has(*before, each.number); });
    if (mine != after.end()) {
      joined = mine->number;
    }
  }
  with_.records.set_place(with_.wish.name, joined.value_or(""));
  if (!joined && is_unpaid_order_refusal(joined.error())) {
    line_rests_until_ = {};
    return blocked_.add(*account);
  }
  if (!joined) {
    return troubles_.add(joined.error());
  }
  with_.tell({.what = event::waiting,
              .facts = {{"job", with_.wish.name},
                        {"journey", journey_text(wish)},
                        {"people", names_of(wish.people)},
                        {"order", *joined}}});
  with_.note(log_step::waiting, journey_text(wish));
}

or_trouble<std::vector<waitlist_request>> order_once::places_of(signed_account& account) const {
  return account.act<std::vector<waitlist_request>>([this](wire_session& as) {
    return waitlist_requests(as, with_.today(), std::ranges::max(with_.wish.boarding_days()),
                             with_.waiting);
  });
}

// A place that nobody paid for lapses: then there may be another. Hosts do not list it until it is
// paid for, so it has to be missing for longer than one has for that.
void order_once::look_after_place(job_record const& known) {
  auto* const account = known.waiting.empty() ? nullptr : named(known.waiting_by);
  if (account == nullptr) {
    return;
  }
  auto const places = places_of(*account);
  if (!places || has(*places, known.waiting)) {
    missing_since_.reset();
    return;
  }
  auto const now = with_.time.now();
  missing_since_ = missing_since_.value_or(now);
  if (now >= *missing_since_ + kUnpaidLasts) {
    missing_since_.reset();
    with_.records.set_place(with_.wish.name, "");
  }
}

// Only a place that is still one: what became of it may be the very order.
void order_once::leave_line(job_record const& known) {
  auto* const account = named(known.waiting_by);
  auto const places = account == nullptr ? or_trouble<std::vector<waitlist_request>>{in_trouble(
                                               trouble_kind::signed_out, known.waiting_by)}
                                         : places_of(*account);
  if (!places) {
    return troubles_.add({places.error().what, still_waitlisted(known.waiting)});
  }
  if (!has(*places, known.waiting)) {
    return look_after_place(known);
  }
  auto const left = account->act<void>(
      [&](wire_session& as) { return leave_waitlist(as, known.waiting, with_.waiting); });
  if (left) {
    with_.records.set_place(with_.wish.name, "");
  } else {
    troubles_.add({left.error().what, still_waitlisted(known.waiting)});
  }
}

}  // namespace chepiao::upstream
