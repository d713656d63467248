#include "cli/watch/order_once.h"

#include <algorithm>
#include <iterator>

#include "cli/watch/order_words.h"
#include "cli/watch/passenger_choice.h"
#include "retail/watch_rules/lasting_refusal.h"

namespace chepiao::upstream {
namespace {

using trouble_kind = trouble::kind;
using log_step = log_line::step;

constexpr auto kBetweenReadings = seconds{60};  // of orders, while there is a place in line
constexpr auto kIsFresh = seconds{15};          // nobody orders and pays in so little time
constexpr auto kWillDo = seconds{60};           // where they cannot be read again
constexpr auto kOthersGiveBack = seconds{10};
constexpr auto kSettles = seconds{360};  // so long a host may be busy with an order
constexpr auto kGivenUpAfter = std::chrono::hours{24};
constexpr auto kBusyFor = seconds{300};
constexpr auto kFirstPause = seconds{5};
constexpr auto kPausesMax = 6;

bool speaks_of_another_order(std::string const& said) {
  return said.contains("行程冲突") || said.contains("已购买");
}

// Why an order is not wanted, and whether the client could cancel it.
std::string cancellation_message(std::string_view code,
                                 std::string_view zh,
                                 std::string_view en,
                                 bool is_cancelled) {
  return coded_message(
      code, fmt::format("{}，{}", zh, is_cancelled ? "已取消" : "未能自动取消，请手动取消"),
      fmt::format(
          "{}; {}", en,
          is_cancelled ? "it was cancelled" : "it could not be cancelled, so please do so"));
}

}  // namespace

void order_once::patient_time::put_off(instant now) {
  next = now + kFirstPause * (1 << std::min(times, kPausesMax));
  ++times;
}

bool order_once::may_ask(std::map<std::string, std::string> const& names) {
  blocked_.refresh();
  if (orders_nothing()) {
    return true;
  }
  names_ = names;
  auto const known = with_.so_far();
  auto const now = with_.time.now();
  if (!known.asked.empty() && now < reading_.next) {
    return false;
  }
  if (has_outdated_place(known)) {
    tidy_up();
  }
  auto const may_change =
      !known.waiting.empty() || party().left().size() < with_.wish.people.size();
  auto const is_fresh = read_at_ && missing_.empty() && unlisted_.empty() &&
                        (!may_change || now < *read_at_ + kBetweenReadings);
  return ((is_fresh && known.asked.empty()) || read_orders(with_.so_far())) &&
         !party().left().empty();
}

bool order_once::check_passengers() {
  auto const choose = [this](signed_account const* account) {
    return choose_passengers(with_.wish.people, account->people());
  };
  auto const can_order = [&](signed_account const* account) {
    return account->is_ready() && choose(account).has_value();
  };
  if (with_.wish.only_tell || std::ranges::any_of(with_.accounts, can_order)) {
    return true;
  }
  auto const ready = std::ranges::find_if(with_.accounts, &signed_account::is_ready);
  if (ready == with_.accounts.end()) {
    return false;
  }
  // A passenger may have been added a moment ago.
  auto const is_certain = std::ranges::all_of(with_.accounts, &signed_account::is_ready) &&
                          std::ranges::all_of(with_.accounts, [](signed_account* account) {
                            return account->reload_people().has_value();
                          });
  auto const chosen = choose(*ready);
  if (chosen || std::ranges::any_of(with_.accounts, can_order)) {
    return true;
  }
  if (is_certain) {
    with_.stop(chosen.error().said);
  } else {
    troubles_.add({trouble_kind::refused, chosen.error().said});
  }
  return false;
}

void order_once::get_ready() {
  if (!orders_nothing()) {
    read_orders(with_.so_far());
  }
}

void order_once::know_way(std::string const& train,
                          std::string const& from,
                          std::string const& to) {
  ways_.insert(fmt::format("{} {} {}", train, from, to));
  ways_.insert(train);
}

// Another machine may have ordered, and its order may be paid for; a place in line may just have
// become a seat. At the busiest moments hosts sell, and list no orders: what was read a moment ago
// has to do then.
bool order_once::is_still_wanted() {
  auto const known = with_.so_far();
  auto const is_in_line = !known.waiting.empty();
  auto const knows_one = std::ranges::any_of(  // by a way that was not known yet
      theirs_, [this](own_order const& each) { return is_wanted(each) && is_for_them(each); });
  if (!is_in_line && !knows_one && with_.time.now() < all_read_at_ + kIsFresh) {
    return true;
  }
  auto const left = party().left();
  return read_orders(known) && party().left() == left && (!is_in_line || is_line_read_) &&
         with_.time.now() < all_read_at_ + kWillDo;
}

or_trouble<account_orders> order_once::orders_of(signed_account& account) const {
  return account.act<account_orders>(
      [&](wire_session& as) { return own_orders(as, with_.today(), with_.waiting); });
}

// Places first: one that becomes a seat meanwhile is among the orders.
bool order_once::read_orders(job_record const& known) {
  look_after_place(known);
  follow_requests(other_requests(known));
  auto const began = with_.time.now();
  auto is_all = true;
  auto is_told = false;
  auto listed = std::vector<own_order>{};
  auto read = std::vector<std::pair<signed_account*, account_orders>>{};
  is_line_read_ = known.waiting.empty();
  auto accounts = with_.accounts;
  auto const asked = std::ranges::find(accounts, known.asked_by, &signed_account::name);
  if (asked != accounts.end()) {  // what this job asked for is found before others' orders
    std::rotate(accounts.begin(), asked, asked + 1);
  }
  for (auto* const account : accounts) {
    if (!account->is_ready()) {
      continue;
    }
    auto orders = orders_of(*account);
    if (!orders) {
      is_all = false;
      troubles_.add(orders.error());
      continue;
    }
    read_at_ = with_.time.now();
    std::ranges::copy(orders->all, std::back_inserter(listed));
    is_line_read_ = is_line_read_ || account->name() == known.waiting_by;
    is_told = is_told || (account->name() == known.asked_by && !orders->is_one_queued);
    read.emplace_back(account, *std::move(orders));
  }
  auto const takes_all = [this](auto const& each) {
    return take_all_found(*each.first, each.second);
  };
  follow_own(listed, read.size() == accounts.size());
  if (!follow_others(listed, read.size() == accounts.size()) || party().is_served() ||
      !std::ranges::all_of(read, takes_all)) {
    return false;
  }
  if (is_all) {
    all_read_at_ = began;
    theirs_ = std::move(listed);
  }
  return with_.so_far().asked.empty() || is_settled(known, is_told);
}

// False: nobody is left, or the list is out of date.
bool order_once::take_all_found(signed_account& account, account_orders const& orders) {
  while (true) {
    auto const known = with_.so_far();
    auto const found = wanted_of(orders, known.asked, account.name() == known.asked_by);
    if (!found) {
      return true;
    }
    take_found(account, *found, known.asked, orders.is_one_queued);
    if (party().unserved().empty() || !belongs_to(*found, party().all_orders())) {
      return false;
    }
  }
}

// A part that is paid for is what they want.
void order_once::take_found(signed_account& account,
                            own_order const& found,
                            std::string const& asked,
                            bool is_one_queued) {
  if (found.is_paid || !holds_some_of(found, asked) || missing_in(found, asked).empty()) {
    auto const is_ours = !asked.empty() && account.name() == with_.so_far().asked_by;
    if (found.is_paid || !is_ours || !is_one_too_many(account, found)) {
      take_order(found, is_ours && (!found.is_paid || holds_some_of(found, asked)));
    }
    return;
  }
  has_sold_a_part_ = true;
  if (is_one_queued) {
    reading_.put_off(with_.time.now());  // the rest may be to come
  } else {
    give_back(account, found, asked);
  }
}

// Nothing is listed of what was asked for. That means something only after a while.
bool order_once::is_settled(job_record const& known, bool is_told) {
  auto const now = with_.time.now();
  auto const age = now - known.asked_at;
  if (age < kSettles || (!is_told && age < kGivenUpAfter)) {
    reading_.put_off(now);
    if (age < kSettles) {
      reading_.next = std::min(reading_.next, known.asked_at + kSettles);
    }
    if (named(known.asked_by) == nullptr) {
      troubles_.add(
          {trouble_kind::signed_out,
           coded_message("order_unchecked",
                         fmt::format("账号 {} 可能已有订单，请登录以便确认", known.asked_by),
                         fmt::format("Account {} may have an order; sign in so that it can be "
                                     "checked",
                                     known.asked_by))});
    }
    return false;
  }
  reading_ = {};
  with_.records.end_asking(with_.wish.name);
  return true;
}

// The one that was asked for, or one for the same person, day and way: another machine's, or their
// own. A part of what was asked for is this job's only where it was asked for.
std::optional<own_order> order_once::wanted_of(account_orders const& orders,
                                               std::string const& asked,
                                               bool is_asked) const {
  auto out = std::optional<own_order>{};
  for (auto const& each : orders.all) {
    if (!is_for_them(each)) {
      continue;
    }
    if (!out && is_wanted(each)) {
      return each;
    }
    if (!holds_some_of(each, asked) || (!is_asked && !missing_in(each, asked).empty())) {
      continue;
    }
    if (!out) {
      out = each;
    } else {  // the host made an order of each train
      out->number += kAnd;
      out->number += each.number;
      out->reference = out->number;
      out->booking.clear();
      out->price.clear();
      out->rides.insert(out->rides.end(), each.rides.begin(), each.rides.end());
      out->passengers.insert(out->passengers.end(), each.passengers.begin(), each.passengers.end());
    }
  }
  return out;
}

bool order_once::is_on_a_wanted_day(own_ride const& ride) const {
  auto const& job = with_.wish;
  auto const day = parse_service_day(ride.day());
  if (!day) {
    return false;
  }
  auto const minute = minutes_of_clock(ride.leaves.substr(ride.leaves.rfind(' ') + 1));
  return std::ranges::find(job.days, *day) != job.days.end() ||
         (job.window().crosses_midnight() &&
          job.window().contains(job.days, *day, minute.value_or(0)));
}

// Other machines may have found another station of the city, or a longer ticket.
bool order_once::is_wanted(own_order const& order) const {
  auto const called = [this](std::string const& station) {
    auto const found = names_.find(station);
    return found == names_.end() ? station : found->second;
  };
  auto const& from = order.rides.front().from;
  auto const& to = order.rides.back().to;
  auto const goes_there = [&](std::string const& train) {
    return ways_.contains(fmt::format("{} {} {}", train, from, to)) ||
           (with_.wish.may_be_longer && order.rides.size() == 1 && ways_.contains(train));
  };
  return is_on_a_wanted_day(order.rides.front()) &&
         (std::ranges::any_of(listed_names_of(order.rides.front()), goes_there) ||
          std::ranges::any_of(with_.wish.ways, [&](wanted_way const& way) {
            return from.starts_with(called(way.from)) && to.starts_with(called(way.to));
          }));
}

// For one of the same passengers.
std::optional<own_order> order_once::another_than(own_order const& own) const {
  auto const people = served_by(own);
  for (auto* const account : with_.accounts) {
    auto const orders = account->is_ready() ? orders_of(*account) : or_trouble<account_orders>{};
    for (auto const& each : orders ? orders->all : std::vector<own_order>{}) {
      if (!is_among(each.number, own.number) && is_for_them(each) && is_wanted(each) &&
          std::ranges::find_first_of(people, served_by(each)) != people.end()) {
        return each;
      }
    }
  }
  return std::nullopt;
}

// Accounts do not know of each other's orders. Of two machines the one with the later order gives
// it back at once; the other one waits for that, and does so itself where nobody else did.
bool order_once::is_one_too_many(signed_account& account, own_order const& own) {
  if (with_.accounts.size() < 2) {
    return false;  // hosts let nobody order twice before they have paid
  }
  auto const& number = own.number;
  auto other = another_than(own);
  if (other && !other->is_paid && number < other->number) {
    with_.waiting.wait(kOthersGiveBack);
    other = another_than(own);
  }
  if (!other) {
    return false;
  }
  auto const gone =
      account.act<void>([&](wire_session& as) { return cancel_order(as, number, with_.waiting); });
  troubles_.insist(
      {gone ? trouble_kind::refused : gone.error().what,
       cancellation_message(
           "duplicate_order", fmt::format("订单 {} 与订单 {} 重复", number, other->number),
           fmt::format("Order {} duplicates order {}", number, other->number), gone.has_value())});
  if (gone) {
    with_.records.end_asking(with_.wish.name);
  }
  take_order(*other, false);
  if (!gone && is_for_them(own)) {
    take_order(own, true);
  }
  return true;
}

// One train of two leads nowhere. Its owner hears of it, whether the host takes it back or not.
void order_once::give_back(signed_account& account,
                           own_order const& part,
                           std::string const& asked) {
  auto const gone = account.act<void>(
      [&](wire_session& as) { return cancel_order(as, part.number, with_.waiting); });
  auto const held = cancellation_message(
      "partial_order",
      fmt::format("订单 {} 只包含 {} 中的 {}", part.number, asked, rides_text(part)),
      fmt::format("Order {} holds only {} of {}", part.number, rides_text(part), asked),
      gone.has_value());
  if (gone) {
    with_.records.end_asking(with_.wish.name);
    return troubles_.insist({trouble_kind::refused, held});
  }
  reading_.put_off(with_.time.now());
  auto const why = trouble{gone.error().what, held};
  if (std::exchange(is_part_told_, true)) {
    troubles_.add(why);
  } else {
    troubles_.insist(why);
  }
}

signed_account* order_once::named(std::string const& account) const {
  auto const found = std::ranges::find(with_.accounts, account, &signed_account::name);
  return found != with_.accounts.end() && (*found)->is_ready() ? *found : nullptr;
}

// The first that is signed in and may buy for all of them.
std::optional<order_once::buyer> order_once::find_buyer() {
  auto why =
      trouble{trouble_kind::refused, coded_message("no_account_ready", "暂时没有可下单的账号",
                                                   "No account can order at the moment")};
  auto is_reported = false;
  for (auto* const account : with_.accounts) {
    if (blocked_.contains(*account)) {
      is_reported = true;
      continue;
    }
    if (!account->is_ready() || busy_until_[account->name()] > with_.time.now()) {
      continue;
    }
    auto chosen = choose_passengers(with_.wish.people, account->people());
    if (chosen) {
      auto out = buyer{account, {}};
      for (auto const position : party().left()) {
        out.passengers.push_back(chosen->at(position));
      }
      return out;
    }
    why = {trouble_kind::refused, std::move(chosen).error().said};
  }
  if (!is_reported) {
    troubles_.add(why);
  }
  return std::nullopt;
}

order_wish order_once::wish_by(buyer const& by, found_seats const& found) const {
  auto out = order_wish{.train = found.what.train,
                        .seat = found.what.seat,
                        .day = found.day,
                        .from = found.from,
                        .to = found.to,
                        .rides = found.rides,
                        .people = by.passengers,
                        .places = with_.wish.places,
                        .is_dry = with_.wish.is_dry};
  out.people.resize(found.what.people);
  return out;
}

order_once::outcome order_once::ask(found_seats const& found) {
  if (!with_.wish.is_dry && !with_.so_far().asked.empty()) {
    return outcome::done;  // of seats of the same look: one order may be on its way
  }
  auto const by = find_buyer();
  if (!by || (!with_.wish.is_dry && !is_still_wanted())) {
    return outcome::done;
  }
  auto* const account = by->account;
  auto const wish = wish_by(*by, found);
  auto const made = place(*account, wish);
  if (!made) {
    return take_refusal(*account, wish, made.error());
  }
  if (!wish.is_dry && !wish.train.parts.empty()) {
    read_orders(with_.so_far());  // are both trains in it?
    if (has_sold_a_part_ || with_.so_far().asked.empty() ||
        party().left().size() != by->passengers.size()) {
      return outcome::done;
    }
  }
  if (wish.is_dry) {
    with_.records.finish(with_.wish.name, job_state::told, "");
    with_.note(log_step::tried, journey_text(wish));
  } else if (auto const order = details_of(*account, *made, wish);
             !is_one_too_many(*account, order)) {
    take_order(order, true, &wish);
  }
  return outcome::done;
}

// The attempt is stored as late as possible: once it is, an interruption costs minutes of waiting.
or_trouble<std::string> order_once::place(signed_account& account, order_wish const& wish) {
  auto const answers = [&account](challenge const& asked) { return account.answer(asked); };
  auto has_begun = wish.is_dry;
  auto const begin = [&] {
    has_begun = has_begun || with_.records.begin_order(with_.wish.name, asked_text(wish),
                                                       account.name(), with_.time.now());
    was_denied_ = !has_begun;
    return has_begun;
  };
  return account.act<std::string>([&](wire_session& as) {
    // A job that its group holds back must not fill in the server's forms every round.
    return with_.is_looking() && (!was_denied_ || begin())
               ? place_order(as, wish, answers, begin, with_.waiting)
               : in_trouble(trouble_kind::stopping);
  });
}

// Seats are left alone only where the host says that they are not to be had.
order_once::outcome order_once::take_refusal(signed_account& account,
                                             order_wish const& wish,
                                             trouble const& why) {
  auto const known = with_.so_far();
  if (why.what == trouble_kind::not_known) {
    read_orders(known);
    return outcome::done;
  }
  // Who was stopped did not begin, or knows no more than a crash leaves.
  auto const is_answered = why.what != trouble_kind::stopping;
  if (!wish.is_dry && is_answered && known.asked_by == account.name()) {
    with_.records.end_asking(with_.wish.name);
  }
  if (why.what != trouble_kind::refused) {
    troubles_.add(why);
    return outcome::done;
  }
  if (why.said.contains("验证")) {
    busy_until_[account.name()] = with_.time.now() + kBusyFor;
    troubles_.add(
        {why.what,
         coded_message("verification_needed",
                       fmt::format("{}（请在售票网站登录并手动下单一次，完成验证）", why.said),
                       fmt::format("{} (sign in on the railway's website, start an order and "
                                   "complete the verification)",
                                   why.said))});
    return outcome::done;
  }
  if (is_unpaid_order_refusal(why)) {
    if (wish.is_dry || read_orders(with_.so_far())) {  // unless it is for this very journey
      blocked_.add(account);
    }
    return outcome::done;
  }
  with_.note(log_step::refused, fmt::format("{}: {}", journey_text(wish), why.said));
  if (speaks_of_another_order(why.said)) {
    busy_until_[account.name()] = with_.time.now() + kBusyFor;
    read_orders(with_.so_far());
    return outcome::done;
  }
  take_lasting_refusal(wish, why.said);
  return outcome::refused;
}

// The protocol has no error codes, so these refusals are recognised by their text.
void order_once::take_lasting_refusal(order_wish const& wish, std::string const& said) {
  auto const known = std::ranges::find_if(kLastingRefusals, [&](lasting_refusal const& each) {
    return said.contains(row_of(each.code).text_zh);
  });
  if (known == kLastingRefusals.end()) {
    return;
  }
  // A child's adult may still be among those whom a later order is for.
  auto const now = party();
  auto const scope = lasting_scope(known->code, wish.people.size() == now.unserved().size() &&
                                                    !now.has(job_party::status::pending));
  if (scope == refusal_scope::date) {
    ruled_out_.insert(wish.day);
  }
  auto const has_other_day = std::ranges::any_of(
      with_.wish.boarding_days(),
      [this](service_day day) { return day >= with_.today() && !is_ruled_out(day); });
  if (scope == refusal_scope::job || !has_other_day) {
    ruled_out_.clear();  // for a restart
    auto const& row = row_of(known->code);
    with_.stop(coded_message(row.wire_code, row.text_zh, row.text_en));
  }
}

// Only the number and passengers, if the server does not list the order now.
own_order order_once::details_of(signed_account& account,
                                 std::string const& number,
                                 order_wish const& wish) const {
  auto const unpaid = account
                          .act<account_orders>(
                              [this](wire_session& as) { return unpaid_orders(as, with_.waiting); })
                          .value_or(account_orders{});
  if (auto const found = std::ranges::find(unpaid.all, number, &own_order::number);
      found != unpaid.all.end()) {
    return *found;
  }
  auto out = own_order{.number = number, .rides = {}, .people = {}, .reference = number};
  for (auto const& who : wish.people) {
    out.passengers.push_back({who.name, who.document});
  }
  return out;
}

void order_once::tidy_up() {
  auto const known = with_.so_far();
  auto const now = with_.time.now();
  if ((known.asked.empty() && known.waiting.empty()) || now < tidying_.next) {
    return;
  }
  tidying_.put_off(now);
  if (known.state != job_state::ordered && !known.asked.empty()) {
    read_orders(known);
  }
  if (!known.waiting.empty()) {
    leave_line(known);
  }
}

}  // namespace chepiao::upstream
