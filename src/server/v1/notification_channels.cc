#include "server/v1/notification_channels.h"

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "notify/push/kind.h"
#include "platform/text/base64url.h"
#include "platform/text/json_text.h"
#include "platform/text/scan.h"
#include "retail/order_notices/own_channels.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"

namespace chepiao::api::v1 {
namespace {

using channels::channel_settings;
using outbound::receipt;

constexpr auto kWordBytesMax = std::size_t{60};
constexpr auto kValueBytesMax = std::size_t{2000};
constexpr auto kEventsMax = std::size_t{8};
constexpr auto kOutcomes = std::array<std::string_view, 3>{"taken", "try_again", "refused"};

void append_channel(std::string& out, std::uint64_t id, channel_settings const& what) {
  out += "{\"id\":\"" + std::to_string(id) + "\",\"name\":";
  append_quoted(out, what.name);
  out += ",\"kind\":";
  append_quoted(out, what.kind);
  out += what.speaks == outbound::language::en ? ",\"language\":\"en\"" : ",\"language\":\"zh\"";
  out += ",\"events\":[";
  for (auto const each : what.events) {
    out += out.back() == '[' ? "" : ",";
    append_quoted(out, name_of(each));
  }
  out += "]}";
}

// What a form asks for.
void append_kind(std::string& out, channels::kind const& what) {
  out += "{\"name\":";
  append_quoted(out, what.name);
  out += ",\"settings\":[";
  for (auto const& each : what.settings) {
    out += out.back() == '[' ? "" : ",";
    out += "{\"name\":";
    append_quoted(out, each.name);
    out += ",\"required\":";
    out += json_bool(each.is_required);
    out += ",\"secret\":";
    out += json_bool(each.is_secret);
    out += '}';
  }
  out += "]}";
}

http::response all_of(own_channels const& from, account_id account) {
  auto out = std::string{"{\"channels\":["};
  for (auto const& each : from.of(account)) {
    out += out.back() == '[' ? "" : ",";
    append_channel(out, each.id, each.what);
  }
  out += "],\"kinds\":[";
  for (auto const& each : channels::kinds()) {
    if (is_kind_for_people(each.name)) {
      out += out.back() == '[' ? "" : ",";
      append_kind(out, each);
    }
  }
  out += "],\"browser_key\":";
  append_quoted(out, to_base64url(from.sender().shown));
  return private_json(200, out + "}");
}

result<std::vector<channels::event>> events_in(json_fields const& fields) {
  auto out = std::vector<channels::event>{};
  if (!fields.has("events")) {
    return out;
  }
  for (auto const& each : *TRY(fields.list("events", 0, kEventsMax))) {
    auto const* const name = each.if_string();
    auto const known = name != nullptr ? channels::event_named(*name) : std::nullopt;
    if (!known) {
      return refuse(refusal_code::invalid_field, "events");
    }
    out.push_back(*known);
  }
  return out;
}

result<channel_settings> channel_in(http::request const& request) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"name", "kind", "language", "events", "settings"}));
  auto out = channel_settings{.name = std::string{TRY(fields.text("name", kWordBytesMax))},
                              .kind = std::string{TRY(fields.text("kind", kWordBytesMax))}};
  if (fields.has("language")) {
    auto const language = TRY(fields.text("language", 2));
    if (language != "zh" && language != "en") {
      return refuse(refusal_code::invalid_field, "language");
    }
    out.speaks = language == "en" ? outbound::language::en : outbound::language::zh;
  }
  out.events = TRY(events_in(fields));
  auto const* const settings = body.if_contains("settings");
  if (settings == nullptr || !settings->is_object()) {
    return refuse(refusal_code::invalid_field, "settings");
  }
  auto const given = TRY(json_fields::of(*settings, "settings"));
  for (auto const& [name, value] : settings->get_object()) {
    out.with.emplace(name, TRY(given.text(name, kValueBytesMax)));
  }
  return out;
}

http::response told(receipt const& got) {
  auto out = std::string{"{\"outcome\":"};
  append_quoted(out, kOutcomes.at(std::to_underlying(got.is)));
  out += ",\"said\":";
  append_quoted(out, got.said);
  return private_json(200, out + "}");
}

void add(notification_channels const& with,
         account_id account,
         http::request const& request,
         reply_to reply) {
  auto what = channel_in(request);
  if (!what) {
    return reply->respond(refused(what.error()));
  }
  auto shown = channel_settings{
      .name = what->name, .kind = what->kind, .speaks = what->speaks, .events = what->events};
  with.channels.add(
      account, *std::move(what),
      [shown = std::move(shown), reply = std::move(reply)](result<std::uint64_t> const& id) {
        if (!id) {
          return reply->respond(refused(id.error()));
        }
        auto out = std::string{};
        append_channel(out, *id, shown);
        reply->respond(private_json(201, std::move(out)));
      });
}

}  // namespace

void notification_channels::operator()(http::request const& request, reply_to reply) const {
  auto const account = account_of(people, request);
  if (!account) {
    return reply->respond(refused(account.error()));
  }
  if (asked == what::list) {
    return respond_from(readers, urgency::order_read, std::move(reply),
                        [&from = channels, who = *account] { return all_of(from, who); });
  }
  if (asked == what::add) {
    return add(*this, *account, request, std::move(reply));
  }
  auto const id = parse_integer<std::uint64_t>(request.captures.at(0));
  if (!id) {
    return reply->respond(refused(refusal_code::not_found));
  }
  if (asked == what::remove) {
    return channels.remove(*account, *id, told_when_done(std::move(reply)));
  }
  auto const to = std::shared_ptr{std::move(reply)};
  auto const taken =
      readers.run(urgency::order_read, [&by = channels, who = *account, id = *id, to] {
        by.test(who, id, [to](result<receipt> const& got) {
          to->respond(got ? told(*got) : refused(got.error()));
        });
      });
  if (!taken) {
    to->respond(refused(refusal_code::overloaded));
  }
}

route_table channel_routes(identity& accounts, own_channels& channels, worker_pool& readers) {
  return {
      {"GET",
       "/api/v1/me/notification-channels",
       {.access = person_needs("listNotificationChannels"), .priority = urgency::hold},
       notification_channels{notification_channels::what::list, accounts, channels, readers}},
      {"POST",
       "/api/v1/me/notification-channels",
       {.access = person_needs("addNotificationChannel"), .priority = urgency::hold},
       notification_channels{notification_channels::what::add, accounts, channels, readers},
       kBodyBytesMax},
      {"DELETE",
       "/api/v1/me/notification-channels/{id}",
       {.access = person_needs("removeNotificationChannel"), .priority = urgency::hold},
       notification_channels{notification_channels::what::remove, accounts, channels, readers}},
      // Limited like an order, because it sends a message to somebody else.
      {"POST",
       "/api/v1/me/notification-channels/{id}/test",
       {.access = person_needs("testNotificationChannel"),
        .priority = urgency::hold,
        .rate_limit = errand::hold},
       notification_channels{notification_channels::what::test, accounts, channels, readers}},
  };
}

}  // namespace chepiao::api::v1
