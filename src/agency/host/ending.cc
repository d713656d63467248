#include <algorithm>
#include <array>
#include <numeric>
#include <utility>

#include <fmt/format.h>

#include "agency/host/commands.h"
#include "agency/host/core.h"
#include "agency/host/once.h"
#include "agency/host/party.h"
#include "agency/host/pnr_lines.h"
#include "agency/host/pnr_segments.h"
#include "agency/host/reading.h"
#include "agency/host/refunds.h"
#include "identity/accounts/traveller_type.h"
#include "platform/base/await_result.h"
#include "sales/offer/passenger_rules.h"

// The end of a transaction. A new booking is one command to the core. It is written down before
// that is sent, with the id of the order that it asks for: after a sudden end the core is asked
// whether there is such an order, and nothing has to be put right.

namespace chepiao::host {
namespace {

constexpr auto kOptions = std::to_array<std::string_view>({"", "K", "I", "KI"});

// What else is wrong with it the core says.
asked<void> check_seats(draft const& work) {
  if (work.legs.empty()) return no(why_not::no_segment);
  auto const people = std::ranges::count(work.text.people, false, &person::on_lap);
  for (auto const& leg : work.legs) {
    if (leg.seats != people) return no(why_not::seats_names);
  }
  return {};
}

asked<void> check_contact(pnr_text const& text) {
  auto const is_phone = [](service_note const& n) { return n.text.starts_with("CTC"); };
  if (text.contacts.empty() && std::ranges::none_of(text.notes, is_phone)) {
    return no(why_not::no_contact);
  }
  return {};
}

bool age_fits(turn const& t, draft const& work, traveller const& holder, bool on_lap) {
  return std::ranges::all_of(work.legs, [&](auto const& leg) {
    auto const day = t.with.schedule.today(leg.way.departs);
    return check_traveller_age(*t.with.version, holder, on_lap, day).has_value();
  });
}

asked<void> check_documents(turn const& t, draft const& work) {
  auto const travellers = travellers_of(t, work);
  for (auto i = std::size_t{0}; i < work.text.people.size(); ++i) {
    auto const& who = work.text.people[i];
    if (!who.document) return no(why_not::no_foid, fmt::format("P{}", i + 1));
    if (!age_fits(t, work, travellers[i], who.on_lap)) {
      return no(refusal{refusal_code::age_does_not_fit});
    }
  }
  return {};
}

asked<void> check_complete(turn const& t, draft const& work) {
  if (auto fits = check_seats(work); !fits) return fits;
  if (auto fits = check_contact(work.text); !fits) return fits;
  return check_documents(t, work);
}

// The passengers with their real ids.
result<std::vector<passenger_ref>> known_people(turn const& t, draft const& work) {
  auto const known = TRY(await_result<std::vector<known_traveller>>([&](auto told) {
    t.with.people.remember(t.office->account, travellers_of(t, work), std::move(told));
  }));
  auto out = passengers_of(t, work);
  for (auto i = std::size_t{0}; i < known.size(); ++i) {
    out[i].passenger = known[i].passenger;
    out[i].document = known[i].document_key;
  }
  return out;
}

pnr_text text_to_store(pnr_text text, std::vector<passenger_ref> const& people) {
  for (auto i = std::size_t{0}; i < people.size(); ++i) {
    auto& who = text.people[i];
    who.id = people[i].passenger;
    who.type = people[i].type;
    who.chosen_type.clear();
    who.extras.clear();
  }
  return text;
}

// Nothing about people but their ids.
std::string meaning_of(draft const& work, std::vector<passenger_ref> const& people) {
  auto out = meaning_of_legs(work);
  for (auto const& who : people) {
    out += fmt::format("{:x} {:x} {} {}{}{}\n", std::to_underlying(who.passenger),
                       std::to_underlying(who.document), std::to_underlying(who.type), who.on_lap,
                       who.category, meaning_of_extras(who.extras));
  }
  return out + work.promo;
}

result<reply> submit_booking(turn const& t,
                             pnr const& p,
                             sales::request_key const& key,
                             std::vector<passenger_ref> people) {
  auto const& work = t.work();
  if (auto const& leg = work.legs.front(); leg.waits) {
    return submit(t.with, key,
                  join_waitlist{.order = p.order,
                                .account = p.account,
                                .wishes = {{.departure = leg.way.departure,
                                            .from = leg.way.from,
                                            .to = leg.way.to,
                                            .place_class = leg.place_class,
                                            .standing = leg.stands,
                                            .stations = leg.stations}},
                                .passengers = std::move(people),
                                .product = leg.product,
                                .promo = promo_of(work)});
  }
  auto request = order_request_of(work, p.order, p.account, std::move(people));
  request.quoted = work.quoted;
  return place_order(t.with, key, std::move(request));
}

// What is told of a new booking, also when it is told again.
answer booked_page(turn const& t, draft const& work) {
  auto const status = work.booked->status;
  if (status == order_status::expired || status == order_status::cancelled) {
    return no(refusal{refusal_code::hold_expired});  // it was booked, and is no more
  }
  auto out = booking_page(t, work);
  out.lines = {fmt::format("{} -EOT SUCCESSFUL", t.names.pnr_code(work.saved->number))};
  for (auto const& segment : segments_of(t, work)) {
    out.lines.push_back(segment.line.text());
  }
  if (status == order_status::reserved || status == order_status::init) {
    out.lines.push_back(fmt::format(
        "   TICKET BEFORE {}, OR IT IS RELEASED",
        instant_text(work.booked->first.expires_at, t.with.schedule.operator_offset(t.now))));
  }
  t.area().work = {};
  t.area().priced.reset();
  return out;
}

draft draft_of(pnr const& made, pnr_booking booking) {
  return {.legs = {}, .text = made.text, .saved = made, .booked = std::move(booking)};
}

page split_page(turn const& t, pnr const& part) {
  auto const code = t.names.pnr_code(part.number);
  auto names = std::string{"  "};
  for (auto const& who : part.text.people) {
    names += " " + who.name;
  }
  return {.lines = {fmt::format("{} -EOT SUCCESSFUL", code), names}, .data = {{"pnr", code}}};
}

// Asked for again under its key when nothing is at hand any more: the answer had been lost.
answer told_again(turn const& t) {
  if (t.session.key.empty()) return no(why_not::no_pnr);
  if (auto const part = t.records.find_done(id_of(t, t.name_of("SP", {})))) {
    // Another office with the same account has the same keys, but not the same bookings.
    auto const booking = read_booking(t, *part);
    return booking ? answer{split_page(t, *part)} : answer{std::unexpected{booking.error()}};
  }
  if (auto const from = done_before(t, "XEP"); from && is_for_typist(t, *from)) {
    auto const code = t.names.pnr_code(from->number);
    return page{.lines = {fmt::format("{} -EOT SUCCESSFUL", code)}, .data = {{"pnr", code}}};
  }
  auto const old = t.records.find_done(id_of(t, t.name_of("EOT", {})));
  if (!old) return no(why_not::no_pnr);
  auto booking = read_booking(t, *old);
  if (!booking) return std::unexpected{std::move(booking).error()};
  return booked_page(t, *booking);
}

answer book(turn const& t) {
  auto& work = t.work();
  if (std::exchange(work.is_rescheduled, false)) return no(why_not::schedule_change);
  if (work.is_empty()) return told_again(t);
  if (auto fits = check_complete(t, work); !fits) return std::unexpected{fits.error()};
  auto people = known_people(t, work);
  if (!people) return no(people.error());

  auto wanted = pnr{.office = t.office->number,
                    .account = t.office->account,
                    .order = t.with.chance.next_order_id(t.now),
                    .made_at = t.now,
                    .last_day = t.with.schedule.today(work.legs.back().way.arrives),
                    .text = text_to_store(work.text, *people),
                    .made_by = t.at.user};
  auto const content = sales::content_digest({meaning_of(work, *people)});
  auto const name = t.name_of("EOT", to_text(wanted.order));
  auto const once = done_once{.id = id_of(t, name), .meaning = content};
  auto const alone = t.doing.begin(once.id);
  if (!alone) return no(why_not::in_progress);

  auto written =
      t.records.add(std::move(wanted), t.session.key.empty() ? std::nullopt : std::optional{once});
  // The users of an office share their keys.
  if (!written.is_same || (written.is_old && !is_for_typist(t, written.what))) {
    return no(refusal{refusal_code::idempotency_key_reused});
  }
  auto const& made = written.what;
  if (written.is_old) {
    auto order = find_booking(t, made);
    if (order) return booked_page(t, draft_of(made, *std::move(order)));
    // Only of an order that there never was it is certain that it can be asked for again.
    if (order.error().code != refusal_code::unknown_order) return no(order.error());
  }
  auto answered = submit_booking(t, made, {.name = name, .content = content}, *std::move(people));
  if (!answered) {
    // Who stops may have done it all the same.
    if (answered.error().code != refusal_code::stopping) {
      t.records.drop(made.number);
    }
    return no(answered.error());
  }
  if (answered->order.order != made.order) {
    t.records.tie(made.number, answered->order.order);
    written.what.order = answered->order.order;
  }
  return booked_page(t, draft_of(made, booking_of_order(std::move(answered->order), made)));
}

// A part of a ticketed booking under a code of its own; the order stays one.
answer split(turn const& t) {
  auto const& work = t.work();
  auto const leaves = std::set<std::size_t>(work.parting.begin(), work.parting.end());
  auto stays = std::set<std::size_t>{};
  for (auto i = std::size_t{0}; i < work.text.people.size(); ++i) {
    if (!leaves.contains(i)) {
      stays.insert(i);
    }
  }
  auto rest = *work.saved;
  rest.text = text_of_some(work.text, stays);
  auto part = *work.saved;
  part.number = 0;
  part.version = 1;
  part.made_at = t.now;
  part.text = text_of_some(work.text, leaves);

  auto meaning = to_text(part.order);
  for (auto const& who : part.text.people) {
    meaning += fmt::format(" {:x}", std::to_underlying(who.id));
  }
  auto const once =
      done_once{.id = id_of(t, t.name_of("SP", {})), .meaning = sales::content_digest({meaning})};
  auto const made =
      t.records.split(rest, part, t.session.key.empty() ? std::nullopt : std::optional{once});
  if (!made) return no(why_not::modified);
  if (!made->is_same) return no(refusal{refusal_code::idempotency_key_reused});
  t.area().work = {};
  return split_page(t, made->what);
}

// The tickets of those who leave go back, with what the rules keep of them.
answer refund_leaving(turn const& t) {
  auto const& work = t.work();
  auto tickets = std::vector<pnr_ticket>{};
  for (auto const who : work.leaving) {
    std::ranges::move(unused_tickets_of(t, *work.booked, who), std::back_inserter(tickets));
  }
  note_done(t, "XEP", *work.saved);
  auto const done = give_back(t, *work.saved, std::move(tickets), "XEP");
  if (!done) return std::unexpected{done.error()};
  auto const code = t.names.pnr_code(work.saved->number);
  auto out = page{.lines = {fmt::format("{} -EOT SUCCESSFUL", code)},
                  .data = {{"pnr", code}, {"cancelled", work.leaving.size()}}};
  if (*done) {
    auto const back = (*done)->to_return;
    out.lines.push_back(fmt::format("   REFUND {}", money_text(back, (*done)->money)));
    out.data["refund"] = amount_text(back, (*done)->money);
  }
  t.area().work = {};
  return out;
}

// Before ticketing. Those who stay keep their seats and the deadline, in a new order under the same
// PNR; if nobody stays, the order is cancelled.
answer release_leaving(turn const& t) {
  auto const& work = t.work();
  auto const& saved = *work.saved;
  auto staying = std::vector<passenger_ref>{};
  for (auto const index : travelling(work)) {
    auto const tickets = work.booked->live_tickets_of(index);
    if (!tickets.empty() && std::ranges::count(work.leaving, index) == 0) {
      staying.push_back(passenger_of(tickets.front().sold));
      staying.back().on_lap = work.text.people[index].on_lap;
    }
  }
  note_done(t, "XEP", saved);
  auto const meaning = to_text(saved.order) + meaning_of(work, staying);
  auto const name = t.name_of("XEP", to_text(saved.order));
  auto const key = command_key(name, meaning);
  auto const done =
      staying.empty()
          ? submit(t.with, key, cancel_order{.order = saved.order, .account = saved.account})
          : place_order(t.with, key,
                        {.order = successor_of(saved.order),
                         .account = saved.account,
                         .legs = {},
                         .passengers = std::move(staying),
                         .instead_of = saved.order});
  if (!done) return no(done.error());
  t.records.tie(saved.number, done->order.order);
  auto const code = t.names.pnr_code(saved.number);
  auto out = page{.lines = {fmt::format("{} -EOT SUCCESSFUL", code)},
                  .data = {{"pnr", code}, {"cancelled", work.leaving.size()}}};
  t.area().work = {};
  return out;
}

answer save(turn const& t) {
  auto& work = t.work();
  // It may have been reassigned since it was retrieved.
  if (!is_for_typist(t, *work.saved)) return no(why_not::not_yours);
  if (work.awaits_reissue()) return no(why_not::change_open);
  auto changed = *work.saved;
  changed.text = work.text;
  auto const is_changed = changed.text != work.saved->text;
  if (is_changed && changed.office != t.office->number) return no(why_not::authority);
  if (is_changed && !t.records.change(changed)) return no(why_not::modified);
  changed.version += is_changed ? 1 : 0;
  work.saved = changed;
  if (!work.parting.empty()) return split(t);
  if (!work.leaving.empty()) {
    return work.booked->status == order_status::reserved ? release_leaving(t) : refund_leaving(t);
  }
  auto const code = t.names.pnr_code(changed.number);
  t.area().work = {};
  return page{.lines = {fmt::format("{} -EOT SUCCESSFUL", code)}, .data = {{"pnr", code}}};
}

}  // namespace

answer end_transaction(turn const& t, std::string_view argument) {
  if (std::ranges::find(kOptions, argument) == kOptions.end()) return no(why_not::format);
  return t.work().saved ? save(t) : book(t);
}

answer ignore(turn const& t, std::string_view) {
  t.area().work = {};
  t.area().priced.reset();
  return page{.lines = {"IGNORED"}};
}

}  // namespace chepiao::host
