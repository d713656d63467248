#include "retail/order_notices/departure_message_email.h"

#include <ranges>
#include <utility>

#include "catalog/timetable/lines.h"
#include "catalog/timetable/service_mode.h"
#include "notify/outbox/sms.h"
#include "platform/base/order_reference.h"
#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"
#include "platform/text/typed_text.h"
#include "retail/order_notices/booking_update.h"
#include "retail/order_notices/guest_link.h"
#include "retail/order_notices/message_order.h"

namespace chepiao {

outbound::letter departure_message_email(identity const& accounts,
                                         catalog_snapshot const& catalog,
                                         stored_booking const& booking,
                                         leg_facts const& leg,
                                         std::string_view text,
                                         recipient const& to) {
  constexpr auto kKind = outbound::letter_kind::departure_message;
  auto const& first = booking.orders.front();
  auto const update = update_of(booking, {{.kind = kKind, .order = first.order}}, catalog);
  auto const link = buyer_lookup_in(accounts).link(update.booking, to.address);
  auto const t = translator{to.speaks, mode_of(catalog.schedule(), leg.departure.service)};
  auto const journey = text_map{
      {"reference", to_text(reference_of(first.order))},
      {"service",
       passenger_title(catalog.schedule(), leg.departure.service, train_title(leg.numbers))},
      {"from", t.place(leg.from.station.name, leg.from.station.name_en)},
      {"to", t.place(leg.to.station.name, leg.to.station.name_en)},
      {"time", local_time(leg.from.at, leg.from.utc_offset, to.speaks)}};
  auto content = outbound::email_content{
      .subject = t("message.subject", journey),
      .blocks = {{.text = t("email.greeting")}, {.text = t("message.intro", journey)}}};
  for (auto const line : std::views::split(text, '\n')) {
    auto paragraph = visible_text({line.begin(), line.end()});
    if (!paragraph.empty()) content.blocks.push_back({.text = std::move(paragraph)});
  }
  content.blocks.push_back({outbound::block_style::button, t("message.button"), link.address});
  auto out = outbound::letter{
      .to = to.address, .in = to.speaks, .kind = kKind, .content = std::move(content)};
  if (outbound::is_phone_number(to.address)) {  // a text message has only the subject and the link
    auto values = journey;
    values["text"] = out.facts[outbound::kHeadlineFact] = visible_text(text);
    out.content = {.subject = t("sms.message", values), .blocks = {out.content->blocks.back()}};
  }
  keep_in_order(out, update);
  if (link.has_token) out.facts[outbound::kOrderLinkFact] = link.address;
  if (first.is_test) out.facts[outbound::kTestFact] = "true";
  return out;
}

}  // namespace chepiao
