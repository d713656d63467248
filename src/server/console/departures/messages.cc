#include <algorithm>
#include <map>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "back_office/order_notes/departure_messages.h"
#include "back_office/order_notes/refusals.h"
#include "contract/staff_orders.h"
#include "notify/outbox/post_together.h"
#include "platform/text/typed_text.h"
#include "retail/order_notices/departure_message_email.h"
#include "sales/read_model/order_store.h"
#include "server/common/caller.h"
#include "server/console/departures/departure_bookings.h"
#include "server/console/endpoints.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"

// Messages from staff to all passengers of a departure.

namespace chepiao::api::console {
namespace {

constexpr auto kMessageCharactersMax = std::size_t{2000};
constexpr auto kMessagesQueuedAtOnce = std::size_t{64};

struct message_audience {
  std::vector<departure_booking> reachable;
  std::vector<contract::UnreachableBooking> unreachable;
};

// A text message that is cut short could mislead.
bool is_too_long_for(request_context const& c, reach const& buyer, std::string_view text) {
  auto const provider = buyer.by == reach_channel::text ? c.outbox->sms_provider() : nullptr;
  return provider && character_count(text) > provider->news_characters_max;
}

result<message_audience> audience_of(request_context const& c, departure_message const& message) {
  auto out = message_audience{};
  for (auto& each : TRY(bookings_of_departure(booking_sources_of(c), message.departure))) {
    auto const is_too_long = is_too_long_for(c, each.buyer, message.text);
    if (each.buyer.is_reached() && !is_too_long) {
      out.reachable.push_back(std::move(each));
      continue;
    }
    out.unreachable.push_back(unreachable_booking_json(c.accounts, each));
    if (is_too_long) out.unreachable.back().reason = "too_long";
  }
  return out;
}

result<departure_message> departure_message_in(request_context const& c,
                                               contract::DepartureMessage const& body) {
  auto const id = parse_departure_id(c.path());
  if (!id) return refuse(refusal_code::unknown_departure, "id");
  auto text = visible_text(body.text);
  if (text.empty() || character_count(text) > kMessageCharactersMax) {
    return refuse(refusal_code::invalid_field, "text");
  }
  return departure_message{*id, c.caller, c.time.now(), std::move(text)};
}

outbound::letter message_email_for(request_context const& c,
                                   departure_booking const& each,
                                   std::string_view text) {
  return departure_message_email(c.accounts, c.catalog, c.orders.find_booking(each.booking).value(),
                                 each.leg, text, recipient_of(each.buyer));
}

result<contract::DepartureMessagePreview> preview_departure_message(
    request_context const& c, contract::DepartureMessage const& body) {
  auto const message = TRY(departure_message_in(c, body));
  auto const audience = TRY(audience_of(c, message));
  auto out = contract::DepartureMessagePreview();
  auto passengers = std::size_t{0};
  auto by_language = std::map<outbound::language, std::vector<departure_booking const*>>{};
  for (auto const& each : audience.reachable) {
    passengers += each.passengers.size();
    by_language[each.buyer.speaks].push_back(&each);
  }
  out.can_send = c.outbox != nullptr;
  out.bookings = audience.reachable.size();
  out.passengers = passengers;
  for (auto const& [spoken, bookings] : by_language) {
    // The email, unless all who read this language get a text message.
    auto const* const sample = *std::ranges::max_element(
        bookings, {}, [](auto const* each) { return each->buyer.by == reach_channel::email; });
    auto const content = message_email_for(c, *sample, message.text).content.value();
    // Only a block's text: the address of the button opens the booking.
    auto const text = [](outbound::email_block const& block) { return contract::text{block.text}; };
    out.emails.push_back({.language = language_code(spoken),
                          .bookings = bookings.size(),
                          .subject = content.subject,
                          .paragraphs = contract::list_of(content.blocks, text)});
  }
  out.unreachable = audience.unreachable;
  return out;
}

// Posts them together, so that they share a flush. `queued` gets those that are durable, also if
// others are refused.
result<void> queue_message_emails(request_context const& c,
                                  std::span<departure_booking const> bookings,
                                  std::string_view text,
                                  std::vector<order_id>& queued) {
  auto emails = contract::list_of(
      bookings, [&](auto const& each) { return message_email_for(c, each, text); });
  auto posted = outbound::post_together(*c.outbox, std::move(emails));
  auto out = result<void>{};
  for (auto i = std::size_t{0}; i < posted.size(); ++i) {
    if (auto& outcome = posted[i]) {
      queued.push_back(bookings[i].booking);
    } else {
      out = std::move(outcome);
    }
  }
  return out;
}

// A crash between queueing a batch and recording it lets a retry send that batch again.
result<contract::SentDepartureMessage> send_departure_message(
    request_context const& c, contract::DepartureMessage const& body) {
  auto const key = TRY(idempotency_key(c.request));
  auto const message = TRY(departure_message_in(c, body));
  auto store = departure_messages{c.records, c.accounts, c.random};
  auto progress = TRY(store.find(message, key));
  if (progress && progress->is_complete)
    return contract::SentDepartureMessage{progress->bookings.size()};
  if (c.outbox == nullptr) return refuse(refusal_code::email_not_configured);
  auto bookings = TRY(audience_of(c, message)).reachable;
  if (bookings.empty()) return refuse(refusal_code::no_recipients);
  if (!progress) progress = TRY(store.add(message, key));
  std::erase_if(bookings,
                [&](auto const& each) { return progress->bookings.contains(each.booking); });
  for (auto left = std::span{bookings}; !left.empty();) {
    auto const batch = left.first(std::min(left.size(), kMessagesQueuedAtOnce));
    left = left.subspan(batch.size());
    auto queued = std::vector<order_id>{};
    auto const outcome = queue_message_emails(c, batch, message.text, queued);
    store.record_queued(progress->number, queued, outcome && left.empty());
    TRY(outcome);
  }
  return contract::SentDepartureMessage{progress->bookings.size() + bookings.size()};
}

}  // namespace

void add_departure_message_endpoints(endpoint_table& table) {
  table.add<op::previewDepartureMessage>(preview_departure_message);
  // One at a time, so that two requests with one key cannot both send.
  table.add<op::sendDepartureMessage>(
      [sending = std::make_shared<std::mutex>()](request_context const& c,
                                                 contract::DepartureMessage const& body) {
        auto const lock = std::lock_guard{*sending};
        return send_departure_message(c, body);
      },
      {.summary = [](http::response const& sent) { return std::string{sent.content()}; }});
}

}  // namespace chepiao::api::console
