#include "back_office/compensation/due_email.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "identity/accounts/guest_checkouts.h"
#include "platform/base/order_reference.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"
#include "retail/order_notices/booking_update.h"
#include "retail/order_notices/guest_link.h"
#include "retail/order_notices/message_order.h"
#include "sales/live_catalog/offset_at.h"

namespace chepiao::compensation {

outbound::letter due_email(identity const& accounts,
                           catalog_snapshot const& catalog,
                           assessed_booking const& booking,
                           recipient const& to) {
  constexpr auto kKind = outbound::letter_kind::compensation_due;
  auto const update = update_of(booking.stored, {{.kind = kKind, .order = booking.id()}}, catalog);
  auto const link = buyer_lookup_in(accounts).link(update.booking, to.address);
  auto const t = translator{to.speaks};
  auto const place = [&](leg_end const& end) {
    return t.place(end.station.name, end.station.name_en);
  };
  auto const sum = text_map{{"reference", to_text(reference_of(booking.id()))},
                            {"amount", local_money(booking.due(), booking.money(), to.speaks)}};
  auto content = outbound::email_content{.subject = t("compensation.email.subject", sum),
                                         .blocks = {{.text = t("email.greeting")}}};
  auto said = std::set<std::string>{};
  auto until = instant::max();
  auto is_automatic = true;
  for (auto const& journey : booking.late) {
    if (journey.due == minor_units{}) continue;
    auto const& from = journey.departure.promised;
    auto const values = text_map{{"from", place(from)},
                                 {"to", place(journey.arrival.actual)},
                                 {"time", local_time(from.at, from.utc_offset, to.speaks)},
                                 {"delay", local_duration(journey.measured().delay(), to.speaks)}};
    auto text = journey.terms.measures_departure ? t("compensation.email.left_late", values)
                                                 : t("compensation.email.arrived_late", values);
    if (said.insert(text).second) content.blocks.push_back({.text = std::move(text)});
    until = std::min(until, journey.claim_until());
    is_automatic = is_automatic && journey.terms.is_automatic;
  }
  if (link.has_token) {
    until = std::min<instant>(until, journey_end(booking.stored) + kGuestRetention);
  }
  auto const offset = offset_at(catalog.schedule(), booking.late.front().arrival.actual, until);
  content.blocks.push_back({.text = t("compensation.email.due", sum)});
  content.blocks.push_back({.text = is_automatic
                                        ? t("compensation.email.automatic")
                                        : t("compensation.email.claim",
                                            {{"time", local_time(until, offset, to.speaks)}})});
  content.blocks.push_back(
      {outbound::block_style::button, t("compensation.email.button"), link.address});
  content.blocks.push_back({.text = t("compensation.email.final")});
  // The usual note gives the shorter life of a link to a booking that has earned nothing.
  if (link.has_token) {
    content.blocks.push_back({.style = outbound::block_style::note,
                              .text = t("compensation.email.link_note",
                                        {{"days", std::to_string(kGuestRetention.count())}})});
  }

  auto out = outbound::letter{
      .to = to.address, .in = to.speaks, .kind = kKind, .content = std::move(content)};
  keep_in_order(out, update);
  if (booking.stored.orders.front().is_test) out.facts[outbound::kTestFact] = "true";
  return out;
}

}  // namespace chepiao::compensation
