#include "notify/push/channel.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "notify/push/mail.h"
#include "notify/push/secrets.h"
#include "platform/http_client/destination.h"

namespace chepiao::channels {
namespace {

using outbound::receipt;

template <typename List>
std::string names_in(List const& list) {
  auto out = std::string{};
  for (auto const& one : list) {
    out += (out.empty() ? "" : ", ") + std::string{one.name};
  }
  return out;
}

bool is_web_address(std::string const& url) {
  auto const to = outbound::destination_in(url);
  return to && (to->scheme == "https" || to->scheme == "http");
}

// What is wrong, in words that hold no values; empty when all is well.
std::string fault_in(kind const& what, values const& with) {
  for (auto const& [name, value] : with) {
    if (std::ranges::find(what.settings, name, &setting::name) == what.settings.end()) {
      return fmt::format("{} has no key {}, but {}", what.name, name, names_in(what.settings));
    }
  }
  for (auto const& one : what.settings) {
    auto const value = value_or(with, std::string{one.name}, "");
    if (value.empty() && one.is_required) {
      return fmt::format("{} is missing", one.name);
    }
    if (!value.empty() && one.is_url && !is_web_address(value)) {
      return fmt::format("{} is not a valid URL: use https://...", one.name);
    }
  }
  return what.fault == nullptr ? "" : what.fault(with);
}

[[noreturn]] void refuse_settings(channel_settings const& s, std::string const& why) {
  throw std::invalid_argument{fmt::format("channel {}: {}", s.name, why)};
}

kind const& kind_of(channel_settings const& s) {
  auto const* const found = kind_named(s.kind);
  if (found == nullptr) {
    refuse_settings(s, fmt::format("kind is one of {}", names_in(kinds())));
  }
  if (auto const fault = fault_in(*found, s.with); !fault.empty()) {
    refuse_settings(s, fault);
  }
  return *found;
}

channel_settings with_normalized_values(channel_settings s) {
  for (auto const& one : kind_of(s).settings) {
    auto const value = s.with.find(std::string{one.name});
    if (one.normalize != nullptr && value != s.with.end()) {
      value->second = one.normalize(value->second);
    }
  }
  return s;
}

}  // namespace

channel::channel(channel_settings s,
                 notifier::parts const& parts,
                 p256_pair const& sender,
                 std::string site)
    : settings_{with_normalized_values(std::move(s))},
      kind_{&kind_of(settings_)},
      secrets_{secrets_in(*kind_, settings_.with)},
      sender_{sender},
      site_{std::move(site)},
      out_{parts.calls},
      time_{parts.time},
      chance_{parts.chance} {
  if (kind_->calls == nullptr) {
    try {
      post_ = mail_carrier(settings_.with, parts);
    } catch (std::invalid_argument const& e) {
      refuse_settings(settings_, e.what());
    }
  }
}

bool channel::wants(event what) const {
  return what == event::test || settings_.events.empty() ||
         std::ranges::find(settings_.events, what) != settings_.events.end();
}

std::string channel::title_of(notice const& what) const {
  return words_of(what, settings_.speaks, false).title;
}

message channel::written(notice const& what, std::string id, bool with_picture) const {
  return {.id = std::move(id),
          .what = what.what,
          .language = settings_.speaks,
          .says = words_of(what, settings_.speaks, with_picture),
          .facts = what.facts,
          .picture = with_picture ? what.picture : std::vector<std::byte>{}};
}

std::vector<outbound::call> channel::calls_for(message const& m, values const& with) const {
  return kind_->calls(m, with,
                      {.time = time_, .chance = chance_, .sender = sender_, .site = site_});
}

// One after the other; what does not arrive ends it.
void channel::call_on(std::vector<outbound::call> calls, on_attempt tell) const {
  auto next = std::move(calls.front());
  calls.erase(calls.begin());
  out_.send(std::move(next), [self = shared_from_this(), now = time_.now(), rest = std::move(calls),
                              tell = std::move(tell)](
                                 std::expected<outbound::answer, outbound::no_answer> got) mutable {
    auto what = judged(got, self->kind_->replies, now);
    auto const is_taken = what.is == receipt::outcome::taken;
    if (is_taken && !rest.empty()) {
      return self->call_on(std::move(rest), std::move(tell));
    }
    what.said = without(self->secrets_, std::move(what.said));
    auto const fallback = self->kind_->fallback;
    auto const may_fall_back =
        got && !is_taken && fallback != nullptr && what.retry_after == milliseconds{0};
    tell(std::move(what), may_fall_back ? fallback(self->settings_.with, *got) : std::nullopt);
  });
}

void channel::deliver(message m, outbound::carrier::on_receipt tell) const {
  auto calls = calls_for(m, settings_.with);
  call_on(std::move(calls), [self = shared_from_this(), m = std::move(m), tell = std::move(tell)](
                                receipt first, std::optional<values> const& other) mutable {
    if (!other) {
      return tell(std::move(first));
    }
    self->call_on(
        self->calls_for(m, *other), [first = std::move(first), tell = std::move(tell)](
                                        receipt second, std::optional<values> const&) mutable {
          // A refused fallback must not end a message whose first attempt may still succeed.
          tell(second.is == receipt::outcome::refused ? std::move(first) : std::move(second));
        });
  });
}

void channel::send(notice const& what, std::string id, outbound::carrier::on_receipt tell) const {
  if (post_) {
    auto const letter = written(what, std::move(id), !what.picture.empty());
    post_->carry(mail_of(letter, settings_.with, settings_.speaks, time_.now()),
                 [self = shared_from_this(), tell = std::move(tell)](receipt got) mutable {
                   got.said = without(self->secrets_, std::move(got.said));
                   tell(std::move(got));
                 });
    return;
  }
  auto plain = written(what, id, false);
  if (what.picture.empty() || !kind_->shows_pictures) {
    return deliver(std::move(plain), std::move(tell));
  }
  // Not every server takes pictures, and the words are worth more.
  deliver(written(what, std::move(id), true), [self = shared_from_this(), plain = std::move(plain),
                                               tell = std::move(tell)](receipt got) mutable {
    if (got.is != receipt::outcome::refused) {
      return tell(std::move(got));
    }
    self->deliver(std::move(plain), std::move(tell));
  });
}

}  // namespace chepiao::channels
