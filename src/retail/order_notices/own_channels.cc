#include "retail/order_notices/own_channels.h"

#include <algorithm>
#include <charconv>
#include <stdexcept>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "notify/push/channel.h"
#include "notify/push/kind.h"
#include "notify/push/web_push.h"

namespace chepiao {
namespace {

namespace json = boost::json;
using channels::channel_settings;
using outbound::letter_kind;
using outbound::receipt;

constexpr auto kPlace = std::string_view{"@channels.invalid"};
constexpr auto kNameMax = std::size_t{60};
constexpr auto kValueMax = std::size_t{2000};

// The name of the fact that selects the first line of a trip_changed message; null for other kinds.
char const* headline_of(letter_kind about) {
  switch (about) {
    case letter_kind::schedule_changed:
      return "retimed";
    case letter_kind::train_delayed:
      return "late";
    case letter_kind::platform_changed:
      return "new_platform";
    case letter_kind::connection_missed:
      return "missed";
    case letter_kind::not_running:
      return "not_running";
    case letter_kind::running_again:
      return "running_again";
    case letter_kind::order_moved:
      return "moved";
    case letter_kind::train_cancelled:
      return "cancelled";
    case letter_kind::seats_found:
      return "from_waitlist";
    default:
      return nullptr;
  }
}

std::optional<channels::event> event_of(letter_kind about) {
  if (headline_of(about) != nullptr) {
    return channels::event::trip_changed;
  }
  switch (about) {
    case letter_kind::seats_held:
      return channels::event::ordered;
    case letter_kind::waitlist_joined:
      return channels::event::waiting;
    case letter_kind::seats_seen:
      return channels::event::seats_seen;
    case letter_kind::watch_stopped:
      return channels::event::over;
    case letter_kind::watch_disrupted:
      return channels::event::trouble;
    default:
      return std::nullopt;  // nothing to hurry for
  }
}

std::optional<std::uint64_t> channel_in(std::string_view address) {
  if (!address.ends_with(kPlace)) {
    return std::nullopt;
  }
  auto const number = address.substr(0, address.size() - kPlace.size());
  auto id = std::uint64_t{0};
  auto const end = number.data() + number.size();
  return std::from_chars(number.data(), end, id).ptr == end ? std::optional{id} : std::nullopt;
}

std::string text_of(channel_settings const& s) {
  auto events = json::array{};
  for (auto const each : s.events) {
    events.emplace_back(name_of(each));
  }
  auto with = json::object{};
  for (auto const& [name, value] : s.with) {
    with[name] = value;
  }
  return json::serialize(json::object{{"name", s.name},
                                      {"kind", s.kind},
                                      {"english", s.speaks != language::zh},  // for older releases
                                      {"language", language_code(s.speaks)},
                                      {"events", std::move(events)},
                                      {"with", std::move(with)}});
}

channel_settings settings_in(std::string const& text) {
  auto const all = json::parse(text).as_object();
  auto out = channel_settings{
      .name = json::value_to<std::string>(all.at("name")),
      .kind = json::value_to<std::string>(all.at("kind")),
      .speaks = all.at("english").as_bool() ? outbound::language::en : outbound::language::zh};
  if (auto const* const code = all.if_contains("language")) {
    out.speaks = parse_language(code->as_string()).value_or(out.speaks);
  }
  for (auto const& each : all.at("events").as_array()) {
    if (auto const known = channels::event_named(each.as_string())) {
      out.events.push_back(*known);
    }
  }
  for (auto const& [name, value] : all.at("with").as_object()) {
    out.with.emplace(name, value.as_string());
  }
  return out;
}

// What can be said of the settings without opening the channel.
result<void> check(channel_settings const& s) {
  auto const* const kind = channels::kind_named(s.kind);
  if (kind == nullptr || !is_kind_for_people(s.kind)) {
    return refuse(refusal_code::invalid_field, "kind");
  }
  if (s.name.empty() || s.name.size() > kNameMax) {
    return refuse(refusal_code::invalid_field, "name");
  }
  for (auto const& each : kind->settings) {
    auto const value = s.with.find(std::string{each.name});
    auto const size = value == s.with.end() ? 0 : value->second.size();
    if (size > kValueMax || (size == 0 && each.is_required)) {
      return refuse(refusal_code::invalid_field, fmt::format("settings.{}", each.name));
    }
  }
  return {};
}

channels::notice notice_of(outbound::letter const& about, std::string const& site) {
  auto out = channels::notice{.what = event_of(about.kind).value_or(channels::event::test)};
  for (auto const* const name :
       {"order", "journey", "until", "why", "was", "delay", "departs", "arrives", "seats",
        "platform", "arrival_platform", "offer", "late_train", "free_order", "reference",
        "unreachable", "early", outbound::kModeFact}) {
    if (auto const fact = about.facts.find(name); fact != about.facts.end()) {
      out.facts.insert(*fact);
    }
  }
  if (auto const* const headline = headline_of(about.kind)) {
    auto const is_early = about.kind == letter_kind::train_delayed && out.facts.contains("early");
    out.facts[is_early ? "leaves_early" : headline] = out.facts["journey"];
  }
  if (!site.empty()) {
    out.facts.emplace("host", site);
  }
  return out;
}

// Removes the channel before `next` hears that its subscription has ended.
outbound::carrier::on_receipt removing_if_gone(notification_book& book,
                                               account_id account,
                                               std::uint64_t id,
                                               outbound::carrier::on_receipt next) {
  return [&book, account, id, next = std::move(next)](receipt got) mutable {
    if (!got.is_gone) {
      return next(std::move(got));
    }
    // If the removal fails, the next message tries it again.
    book.remove(account, id, [got = std::move(got), next = std::move(next)](auto const&) mutable {
      next(std::move(got));
    });
  };
}

}  // namespace

bool is_pushed(letter_kind about) {
  return event_of(about).has_value();
}

bool is_kind_for_people(std::string_view name) {
  return name != "mail";
}

own_channels::own_channels(parts with)
    : with_{std::move(with)},
      sender_{channels::web_push_sender(with_.folder, with_.files, with_.chance)} {}

std::shared_ptr<channels::channel const> own_channels::opened(channel_settings s) const {
  return std::make_shared<channels::channel>(std::move(s),
                                             channels::notifier::parts{.folder = with_.folder,
                                                                       .calls = with_.calls,
                                                                       .mail_way = nullptr,
                                                                       .files = with_.files,
                                                                       .time = with_.time,
                                                                       .chance = with_.chance},
                                             sender_, with_.site.get());
}

std::vector<own_channels::known> own_channels::of(account_id account) const {
  auto out = std::vector<known>{};
  for (auto const& each : with_.kept.of(account)) {
    out.push_back({.id = each.id, .what = settings_in(each.settings)});
  }
  return out;
}

std::vector<own_channels::known> own_channels::wanting(account_id account,
                                                       channels::event news) const {
  auto out = of(account);
  std::erase_if(out, [&](known const& each) {
    return !each.what.events.empty() && std::ranges::count(each.what.events, news) == 0;
  });
  return out;
}

void own_channels::send(account_id account,
                        known const& to,
                        channels::notice const& what,
                        std::string id,
                        on_receipt done) const {
  opened(to.what)->send(what, std::move(id),
                        removing_if_gone(with_.kept, account, to.id, std::move(done)));
}

void own_channels::add(account_id account,
                       channel_settings s,
                       std::move_only_function<void(result<std::uint64_t>)> tell) {
  if (auto const fine = check(s); !fine) {
    return tell(std::unexpected{fine.error()});
  }
  auto text = text_of(s);
  try {
    opened(std::move(s));
  } catch (std::invalid_argument const&) {  // its sentence is for those who wrote a file
    return tell(refuse(refusal_code::invalid_field, "settings"));
  }
  with_.kept.add(account, std::move(text), std::move(tell));
}

void own_channels::remove(account_id account,
                          std::uint64_t id,
                          std::move_only_function<void(result<void>)> tell) {
  with_.kept.remove(account, id, std::move(tell));
}

void own_channels::test(account_id account,
                        std::uint64_t id,
                        std::move_only_function<void(result<receipt>)> tell) const {
  auto const kept = with_.kept.find(id);
  if (!kept || kept->account != account) {
    return tell(refuse(refusal_code::not_found));
  }
  send(account, {id, settings_in(kept->settings)}, {.what = channels::event::test},
       fmt::format("test{}x{}", with_.time.now().time_since_epoch().count(), id),
       [tell = std::move(tell)](receipt got) mutable { tell(std::move(got)); });
}

std::vector<recipient> own_channels::recipients(account_id account, letter_kind about) const {
  auto const news = event_of(about);
  auto out = std::vector<recipient>{};
  if (!news) {
    return out;
  }
  for (auto const& each : wanting(account, *news)) {
    out.push_back({.address = fmt::format("{}{}", each.id, kPlace),
                   .speaks = each.what.speaks,
                   .is_channel = true});
  }
  return out;
}

void own_channels::carry(outbound::mail what, on_receipt tell) {
  auto const id = channel_in(what.to);
  if (!id) {
    return with_.post != nullptr
               ? with_.post->carry(std::move(what), std::move(tell))
               : tell({.is = receipt::outcome::refused, .said = "there is no mail server"});
  }
  auto const kept = with_.kept.find(*id);
  if (!kept) {
    return tell({.is = receipt::outcome::refused, .said = "the channel was removed"});
  }
  try {
    opened(settings_in(kept->settings))
        ->send(notice_of(what.about, with_.site.get()), what.id,
               removing_if_gone(with_.kept, kept->account, *id, std::move(tell)));
  } catch (std::invalid_argument const&) {  // as an older version took it
    tell({.is = receipt::outcome::refused, .said = "the channel's settings are no longer valid"});
  }
}

}  // namespace chepiao
