#include "agency/service/publishing.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

#include <boost/json.hpp>

#include "agency/directory/amount.h"
#include "agency/service/cloud.h"
#include "catalog/fare/refusals.h"
#include "identity/accounts/customer_directory.h"

namespace chepiao::api::cloud {
namespace {

using agency::task_type;

// Permissions are named as the operations of the contract are.
permission permission_for(task_type type) {
  constexpr auto kOperations = std::to_array<std::string_view>(
      {"queryAv", "bookPnr", "extractPnr", "cancelPassenger", "cancelPnr", "issueTicket",
       "extractTicketNo", "authorizePnr"});
  static_assert(kOperations.size() == agency::kTaskTypes);
  return permission_of(kOperations.at(static_cast<std::size_t>(type)));
}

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

// Only of their own offices: what others booked, and for how much, is not told by a price either.
std::optional<bureau::task_row> booking_of(agency_cloud& all,
                                           agency::locator pnr,
                                           std::vector<agency::office_no> const& theirs) {
  constexpr auto kSameName = std::size_t{10};  // terminals may err
  auto found = all.tasks.tasks().list(
      {.states = {agency::task_state::done}, .types = {task_type::book_pnr}, .pnr = pnr},
      {.limit = kSameName});
  auto const own = std::ranges::find_if(found.rows, [&](bureau::task_row const& each) {
    return each.office && std::ranges::find(theirs, *each.office) != theirs.end();
  });
  return own == found.rows.end() ? std::nullopt : std::optional{std::move(*own)};
}

// The office that made a booking can work on it. Of one that others made, the host says whether
// they may.
result<std::vector<agency::office_no>> offices_for(task_order const& order,
                                                   std::vector<agency::office_no> theirs,
                                                   std::optional<bureau::task_row> const& booking) {
  if (order.office) {
    return std::ranges::find(theirs, *order.office) != theirs.end()
               ? result<std::vector<agency::office_no>>{{*order.office}}
               : refuse(refusal_code::not_allowed, "office");
  }
  if (booking) {
    return std::vector{*booking->office};
  }
  return theirs.empty() ? refuse(refusal_code::not_allowed, "office")
                        : result<std::vector<agency::office_no>>{std::move(theirs)};
}

// One that has no terminal in their offices is none to them.
std::optional<agency::terminal_group> group_called(offices::records const& now,
                                                   std::string_view name,
                                                   std::vector<agency::office_no> const& theirs) {
  for (auto const office : theirs) {
    for (auto const* const each : now.terminals->of(office)) {
      if (each->details.group == name) return each->details.terms.group;
    }
  }
  return std::nullopt;
}

result<agency::task_target> target_of(offices::records const& now,
                                      task_order const& order,
                                      std::vector<agency::office_no> theirs) {
  auto out = agency::task_target{.offices = std::move(theirs), .terminals = order.terminals};
  for (auto const id : order.terminals) {
    auto const* const known = now.terminals->find(id);
    if (known == nullptr ||
        std::ranges::find(out.offices, known->details.terms.office) == out.offices.end()) {
      return refuse(refusal_code::not_allowed, "terminals");
    }
  }
  if (!order.group.empty()) {
    auto const group = group_called(now, order.group, out.offices);
    if (!group) return refuse(refusal_code::not_allowed, "group");
    out.group = *group;
  }
  return out;
}

// Tasks of the user that ended since the first of the month.
std::uint64_t volume_of(agency_cloud& all, account_id user, instant now) {
  auto const offset = all.with.catalog.current()->schedule().operator_offset(now);
  auto const today =
      std::chrono::year_month_day{std::chrono::floor<std::chrono::days>(now + offset)};
  auto const first = std::chrono::sys_days{today.year() / today.month() / 1} - offset;
  auto const sums = all.tasks.statistics().sum(
      {.from = first, .until = now + std::chrono::hours{1}, .users = {user}});
  return sums.empty() ? 0 : sums.front().tasks;
}

result<offices::price> price_of(agency_cloud& all,
                                offices::records const& now,
                                offices::price_book::question asked) {
  constexpr auto kMost = ~std::uint64_t{0};
  auto price = now.price_of(asked);
  asked.volume = kMost;
  if (price != now.price_of(asked)) {  // it depends on how many there were
    asked.volume = volume_of(all, asked.user, asked.at);
    price = now.price_of(asked);
  }
  if (!price) return refuse(refusal_code::no_fare, "type");
  return *price;
}

// As the one who booked it was told.
std::optional<agency::fine_units> fare_told(agency_cloud& all, bureau::task_row const& booking) {
  auto failed = boost::system::error_code{};
  auto const told = boost::json::parse(all.tasks.tasks().result_part(booking.id, 0), failed);
  auto const* const fields = failed ? nullptr : told.if_object();
  auto const* const fare = fields == nullptr ? nullptr : fields->if_contains("fare");
  return fare != nullptr && fare->is_string() ? offices::amount_in(fare->as_string())
                                              : std::nullopt;
}

result<agency::fine_units> fare_most_of(agency_cloud& all,
                                        task_order const& order,
                                        std::optional<bureau::task_row> const& booking) {
  if (order.type != task_type::issue_ticket) {
    return agency::fine_units{};
  }
  auto const most = order.fare_most ? order.fare_most
                    : booking       ? fare_told(all, *booking)
                                    : std::nullopt;
  return most ? result<agency::fine_units>{*most} : refuse(refusal_code::invalid_field, "maxFare");
}

// Other names are resolved only when the callback is sent: a lookup can take seconds, and one that
// fails now may succeed by then.
result<void> check_callback_url(outbound::egress_rules const& rules, std::string const& url) {
  if (url.empty()) {
    return {};
  }
  auto const to = outbound::destination_in(url);
  if (!to || (to->scheme != "http" && to->scheme != "https")) {
    return refuse(refusal_code::invalid_field, "callbackUrl");
  }
  auto const is_local = to->host == "localhost" || to->host.ends_with(".localhost");
  auto const address = ip_address_in(is_local ? std::string{"127.0.0.1"} : to->host);
  if (!allows(rules, *to) || (address && !allows(rules, *address))) {
    return refuse(refusal_code::address_not_allowed, "callbackUrl");
  }
  return {};
}

}  // namespace

bool may_have_done(access_control const& access, offices::member const& who, task_type type) {
  return who.may_publish(type) && access.may(who.account, permission_for(type), who.where);
}

result<bureau::publication> draw_up(agency_cloud& all, account_id user, task_order const& order) {
  auto const records = all.back.now();
  auto const now = all.with.time.now();
  auto const who = TRY(member_who_may(all, *records, user, order.type));
  auto theirs = records->offices_of(user, now);
  auto const booking = order.pnr ? booking_of(all, *order.pnr, theirs) : std::nullopt;
  theirs = TRY(offices_for(order, std::move(theirs), booking));
  auto const office = theirs.size() == 1 ? std::optional{theirs.front()} : std::nullopt;
  auto const price =
      TRY(price_of(all, *records, {.user = user, .type = order.type, .office = office, .at = now}));
  auto const fare_most = TRY(fare_most_of(all, order, booking));
  auto target = TRY(target_of(*records, order, std::move(theirs)));
  auto const& settings = *records->settings;
  auto out = bureau::publication{.parameters = order.parameters, .choices = choices_of(order)};
  out.wish = {.user = user,
              .type = order.type,
              .target = std::move(target),
              .for_each = order.for_each,
              .choose_by = settings.strategy_at(who.where),
              .priority = order.priority,
              .share = who.share,
              .pnr = order.pnr,
              .fee = price.fee,
              .is_charged_always = price.charged == offices::charging::always,
              .fare_most = fare_most,
              .deadline = now + seconds{settings.value(offices::setting::deadline, who.where)},
              .attempts_max =
                  static_cast<std::uint8_t>(settings.value(offices::setting::attempts, who.where))};
  return out;
}

void publish(agency_cloud& all,
             account_id user,
             task_order const& order,
             publishing_terms how,
             bureau::told<bureau::published_task> tell) {
  auto const callable = check_callback_url(all.with.callback_rules, how.callback_url);
  auto made = callable ? draw_up(all, user, order) : std::unexpected{callable.error()};
  if (!made && all.tasks.tasks().find(user, how.request_id)) {  // it was allowed the first time
    made = bureau::publication{.wish = {.user = user, .type = order.type},
                               .parameters = order.parameters,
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
