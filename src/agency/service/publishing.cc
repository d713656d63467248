#include "agency/service/publishing.h"

#include <algorithm>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/allocation.h"
#include "agency/directory/amount.h"
#include "agency/service/air_fields.h"
#include "agency/service/callback_address.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/monthly_volume.h"
#include "agency/service/office_choice.h"
#include "agency/service/reported_amount.h"
#include "agency/service/task_dates.h"
#include "agency/service/task_permission.h"
#include "agency/service/terminal_features.h"
#include "catalog/fare/refusals.h"
#include "identity/accounts/customer_directory.h"
#include "platform/text/json_members.h"

namespace chepiao::api::cloud {
namespace {

using agency::task_type;

result<offices::member> member_who_may(agency_cloud& all,
                                       offices::records const& now,
                                       account_id user,
                                       task_type type) {
  auto const* const known = now.members->find(user);
  if (known == nullptr || known->status != offices::member_status::active ||
      all.with.people.customers().is_disabled(user)) {
    return refuse(refusal_code::not_allowed, "status");
  }
  return may_have_done(all.with.people.access(), *known, type)
             ? result<offices::member>{*known}
             : refuse(refusal_code::not_allowed, "type");
}

// The office that made a booking can work on it. Of one that others made, the host says whether
// they may.
result<std::vector<agency::office_no>> offices_for(office_choice const& choice) {
  auto const& theirs = choice.offices;
  if (auto const named = choice.parameters.office) {
    return std::ranges::find(theirs, *named) != theirs.end()
               ? result<std::vector<agency::office_no>>{{*named}}
               : refuse(refusal_code::not_allowed, "office");
  }
  if (choice.booking && choice.booking->office) {
    return std::vector{*choice.booking->office};
  }
  return theirs.empty() ? refuse(refusal_code::not_allowed, "office")
                        : result<std::vector<agency::office_no>>{theirs};
}

// One that has no terminal in their offices is none to them.
std::optional<agency::terminal_group> group_called(offices::records const& now,
                                                   account_id user,
                                                   std::string_view name,
                                                   std::vector<agency::office_no> const& theirs) {
  for (auto const office : theirs) {
    for (auto const* const each : now.terminals->serving(user, office)) {
      if (each->details.group == name) return each->details.terms.group;
    }
  }
  return std::nullopt;
}

result<agency::task_target> target_of(offices::records const& now,
                                      account_id user,
                                      task_order const& order,
                                      std::vector<agency::office_no> theirs) {
  auto out = agency::task_target{.offices = std::move(theirs), .terminals = order.terminals};
  for (auto const id : order.terminals) {
    auto const* const known = now.terminals->find(id);
    if (known == nullptr || !now.terminals->serves(*known, user) ||
        std::ranges::find(out.offices, known->details.terms.office) == out.offices.end()) {
      return refuse(refusal_code::not_allowed, "terminals");
    }
  }
  if (!order.group.empty()) {
    auto const group = group_called(now, user, order.group, out.offices);
    if (!group) return refuse(refusal_code::not_allowed, "group");
    out.group = *group;
  }
  return out;
}

result<offices::price> price_of(agency_cloud& all,
                                offices::records const& now,
                                offices::price_book::question asked) {
  constexpr auto kMost = ~std::uint64_t{0};
  auto price = now.price_of(asked);
  asked.volume = kMost;
  if (price != now.price_of(asked)) {  // it depends on how many there were
    asked.volume = agency::monthly_volume(all, asked.user, asked.at);
    price = now.price_of(asked);
  }
  if (!price) return refuse(refusal_code::no_fare, "type");
  return *price;
}

// As the one who booked it was told. Air terminals may report it as a number.
std::optional<agency::fine_units> fare_told(agency_cloud& all,
                                            bureau::task_row const& booking,
                                            offices::office_kind kind) {
  auto const told = parse_object(all.tasks.tasks().result_part(booking.id, 0));
  if (!told) return std::nullopt;
  if (kind == offices::office_kind::rail) return offices::amount_in(string_at(*told, "fare"));
  if (agency::names_other_currency(*told, agency::ledger_currency(all))) return std::nullopt;
  auto const fare = offices::amount_in(air_fields{*told, ""}.text("fare"));
  return fare && *fare > agency::fine_units{} ? fare : std::nullopt;
}

// A flight of unknown fare is ticketed without a hold; see the setting money.bill_all_fares.
result<agency::fine_units> fare_most_of(agency_cloud& all,
                                        task_order const& order,
                                        office_choice const& choice) {
  if (!agency::holds_fare(order.type)) {
    return agency::fine_units{};
  }
  auto most = order.fare_most ? order.fare_most : choice.parameters.fare_most;
  if (order.type == task_type::change_ticket) {
    return most.value_or(agency::fine_units{});
  }
  if (choice.kind == offices::office_kind::air && most == agency::fine_units{}) {
    most.reset();  // or the payer could switch off the billing of a known fare
  }
  if (!most && choice.booking) {
    most = fare_told(all, *choice.booking, choice.kind);
  }
  if (!most && choice.kind == offices::office_kind::rail) {
    return refuse(refusal_code::invalid_field, "maxFare");
  }
  return most.value_or(agency::fine_units{});
}

}  // namespace

bool may_have_done(access_control const& access, offices::member const& who, task_type type) {
  return who.may_publish(type) &&
         (who.is_granted || agency::roles_allow(access, who.account, type, who.where));
}

result<bureau::publication> draw_up(agency_cloud& all, account_id user, task_order const& order) {
  auto const records = all.back.now();
  auto const now = all.with.time.now();
  auto const choice = TRY(choose_offices(all, *records, user, order));
  auto const who = TRY(member_who_may(all, *records, user, order.type));
  // Refunding everybody takes the right to refund anybody.
  if (choice.parameters.needs == agency::feature_set_of(agency::terminal_feature::refund_pnr)) {
    TRY(member_who_may(all, *records, user, task_type::cancel_passenger));
  }
  auto theirs = TRY(offices_for(choice));
  TRY(check_dates(choice.parameters, all.with.catalog.current()->schedule(), now));
  auto const office = theirs.size() == 1 ? std::optional{theirs.front()} : std::nullopt;
  auto const price =
      TRY(price_of(all, *records, {.user = user, .type = order.type, .office = office, .at = now}));
  auto const fare_most = TRY(fare_most_of(all, order, choice));
  if (agency::holds_fare(order.type) && choice.parameters.pnr) {
    TRY(all.fares.check_may_ticket(user, *choice.parameters.pnr));
  }
  if (choice.kind == offices::office_kind::rail && fare_most > agency::fine_units{}) {
    TRY(agency::check_catalog_currency(all));
  }
  auto target = TRY(target_of(*records, user, order, std::move(theirs)));
  TRY(agency::check_terminal_features(all, user, target, choice.parameters.needs));
  auto const strategy = offices::strategy_for(*records, who.where, target.offices);
  auto const& settings = *records->settings;
  auto out = bureau::publication{.parameters = choice.parameters.text,
                                 .identifying_parameters = order.any_parameters().text,
                                 .choices = choices_of(order)};
  out.wish = {.user = user,
              .type = order.type,
              .target = std::move(target),
              .for_each = order.for_each,
              .choose_by = strategy,
              .priority = order.priority,
              .share = who.share,
              .pnr = choice.parameters.pnr,
              .fee = price.fee,
              .is_charged_always = price.charged == offices::charging::always,
              .fare_most = fare_most,
              .deadline = now + seconds{settings.value(offices::setting::deadline, who.where)},
              .attempts_max =
                  static_cast<std::uint8_t>(settings.value(offices::setting::attempts, who.where)),
              .needs = choice.parameters.needs};
  return out;
}

void publish(agency_cloud& all,
             account_id user,
             task_order const& order,
             publishing_terms how,
             bureau::told<bureau::published_task> tell) {
  auto const callable =
      agency::check_callback_address(all.with.callback_rules, how.callback_url, "callbackUrl");
  auto made = callable ? draw_up(all, user, order) : std::unexpected{callable.error()};
  if (!made && all.tasks.tasks().find(user, how.request_id)) {  // it was allowed the first time
    made = bureau::publication{.wish = {.user = user, .type = order.type},
                               .parameters = order.any_parameters().text,
                               .choices = choices_of(order)};
  }
  if (!made) {
    return tell(std::unexpected{made.error()});
  }
  made->source = how.source;
  made->request_id = std::move(how.request_id);
  made->callback_url = std::move(how.callback_url);
  made->credential = how.credential;
  made->tells_when_done = how.tells_when_done;
  all.tasks.tasks().publish(*std::move(made), std::move(tell));
}

}  // namespace chepiao::api::cloud
