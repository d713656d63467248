#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "contract/watch.h"
#include "notify/push/kind.h"
#include "platform/base/enum_table.h"
#include "platform/text/base64url.h"
#include "platform/text/scan.h"
#include "retail/order_notices/own_channels.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/account_fields.h"
#include "server/v1/endpoints.h"

// An account's notification channels besides email: docs/guide/notifications.md.

namespace chepiao::api::v1 {
namespace {

constexpr auto kChannelOutcomes =
    std::to_array<std::string_view>({"taken", "try_again", "refused"});

contract::NotificationChannel channel_json(std::uint64_t id,
                                           channels::channel_settings const& channel) {
  return {.id = std::to_string(id),
          .name = channel.name,
          .kind = channel.kind,
          .language = language_code(channel.speaks),
          .events = contract::list_of(channel.events, [](auto each) { return name_of(each); })};
}

result<contract::NotificationChannels> list_channels(request_context const& c,
                                                     own_channels const& store) {
  auto out = contract::NotificationChannels{};
  for (auto const& each : store.of(c.caller)) {
    out.channels.push_back(channel_json(each.id, each.what));
  }
  for (auto const& kind : channels::kinds()) {
    if (!is_kind_for_people(kind.name)) continue;
    out.kinds.push_back({.name = kind.name, .settings = {}});
    for (auto const& each : kind.settings) {
      out.kinds.back().settings.push_back(
          {.name = each.name, .required = each.is_required, .secret = each.is_secret});
    }
  }
  out.browser_key = to_base64url(store.sender().shown);
  return out;
}

async_result<contract::NotificationChannel> add_channel(
    request_context const& c, own_channels& store, contract::NewNotificationChannel const& body) {
  auto channel = channels::channel_settings{.name = body.name, .kind = body.kind};
  channel.speaks = passenger_language(body.language);
  if (body.events) {
    for (auto const& each : *body.events) {
      auto const known = each.is_string() ? channels::event_named(each.get_string()) : std::nullopt;
      if (!known) return refuse(refusal_code::invalid_field, "events");
      channel.events.push_back(*known);
    }
  }
  channel.with.insert(body.settings.begin(), body.settings.end());
  return async_result<std::uint64_t>::from(
             [&](auto done) { store.add(c.caller, channel, std::move(done)); })
      .then([channel](std::uint64_t id) -> result<contract::NotificationChannel> {
        return channel_json(id, channel);
      });
}

async_result<void> remove_channel(request_context const& c, own_channels& store) {
  auto const id = parse_integer<std::uint64_t>(c.path());
  if (!id) return refuse(refusal_code::not_found);
  return async_result<void>::from([&](auto done) { store.remove(c.caller, *id, std::move(done)); });
}

async_result<contract::ChannelReceipt> test_channel(request_context const& c, own_channels& store) {
  auto const id = parse_integer<std::uint64_t>(c.path());
  if (!id) return refuse(refusal_code::not_found);
  return async_result<outbound::receipt>::from(
             [&](auto done) { store.test(c.caller, *id, std::move(done)); })
      .then([](outbound::receipt const& sent) -> result<contract::ChannelReceipt> {
        return contract::ChannelReceipt{.outcome = enum_entry(kChannelOutcomes, sent.is),
                                        .said = sent.said};
      });
}

}  // namespace

void add_channel_endpoints(endpoint_table& table, own_channels& store) {
  table.add<op::listNotificationChannels>(
      [&store](request_context const& c) { return list_channels(c, store); });
  table.add<op::addNotificationChannel>(
      [&store](request_context const& c, contract::NewNotificationChannel const& body) {
        return add_channel(c, store, body);
      });
  table.add<op::removeNotificationChannel>(
      [&store](request_context const& c) { return remove_channel(c, store); });
  table.add<op::testNotificationChannel>(
      [&store](request_context const& c) { return test_channel(c, store); });
}

}  // namespace chepiao::api::v1
