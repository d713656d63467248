#include "identity/accounts/api_clients.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "identity/accounts/access_control.h"
#include "identity/accounts/contact_rows.h"
#include "identity/accounts/decision.h"
#include "identity/accounts/form.h"
#include "identity/accounts/token.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

constexpr auto kTokenLasts = std::chrono::minutes{15};
constexpr auto kClientsMax = std::size_t{1000};

// client.ACCOUNT.UNTIL.SIGNATURE, all in hex of a fixed size: nothing is left to whoever shows it.
constexpr auto kPrefix = std::string_view{"client."};
constexpr auto kNumberDigits = std::size_t{16};
constexpr auto kTokenText = kPrefix.size() + 2 * (kNumberDigits + 1) + 2 * sizeof(digest256);

std::optional<std::uint64_t> read_hex(std::string_view text) {
  auto out = std::uint64_t{};
  auto const end = text.data() + text.size();
  return std::from_chars(text.data(), end, out, 16).ptr == end ? std::optional{out} : std::nullopt;
}

api_client const* find(std::vector<api_client> const& all, std::string_view name) {
  auto const at = std::ranges::find(all, name, &api_client::name);
  return at == all.end() ? nullptr : &*at;
}

// Whoever has a client's secret can do what it may do.
result<void> may_manage(access_book const& book, account_id by, account_id client, instant now) {
  return book.has_all_of(by, client, now) ? result<void>{} : refuse(refusal_code::not_allowed);
}

struct changed {
  std::vector<api_client> now;
  std::string secret{};
};

}  // namespace

api_clients::api_clients(identity_means const& with, access_control& access)
    : with_{with},
      access_{access},
      known_{std::make_shared<list const>(
          with.readers.with([](identity_db& db) { return db.clients.all(); }))} {}

std::shared_ptr<std::vector<api_client> const> api_clients::all() const {
  auto const lock = std::shared_lock{mutex_};
  return known_;
}

void api_clients::publish(list next) {
  auto fresh = std::make_shared<list const>(std::move(next));
  auto const lock = std::lock_guard{mutex_};
  known_.swap(fresh);
}

void api_clients::put(wish asked, std::move_only_function<void(result<std::string>)> answer) {
  if (!is_role_name(asked.name) || asked.name.size() < 3) {
    return answer(refuse(refusal_code::invalid_field, "name"));
  }
  if (!is_role_title(asked.title)) {
    return answer(refuse(refusal_code::invalid_field, "title"));
  }
  decide<changed>(
      with_.writes,
      [this, asked = std::move(asked)](identity_db& db) -> result<changed> {
        auto const now = with_.time.now();
        auto const all = db.clients.all();
        auto const* const old = find(all, asked.name);
        auto row = old != nullptr ? *old : api_client{.name = asked.name, .created_at = now};
        if (old != nullptr) {
          TRY(may_manage(db.access.load(), asked.by, old->account, now));
        } else {
          if (all.size() >= kClientsMax) return refuse(refusal_code::invalid_field, "name");
          if (db.accounts.find(asked.name)) return refuse(refusal_code::username_taken, "name");
          row.account = new_account_id(with_.random);
          db.accounts.insert(
              {.id = row.account,
               .username = asked.name,
               .email = with_.seals.seal("", {"accounts.email", std::to_underlying(row.account)}),
               .email_key = email_key(with_.keys, ""),
               .password = with_.hasher.of_nothing(),
               .created_at = now});
        }
        auto secret = new_token(with_.random);
        row.title = asked.title;
        row.secret = digest_of_token(secret).value();
        db.clients.put(row);
        return changed{.now = db.clients.all(), .secret = std::move(secret)};
      },
      [this, answer = std::move(answer)](result<changed> done) mutable {
        if (!done) {
          return answer(std::unexpected{done.error()});
        }
        publish(std::move(done->now));
        answer(std::move(done->secret));
      });
}

void api_clients::remove(std::string const& name,
                         account_id by,
                         std::move_only_function<void(result<void>)> answer) {
  decide<changed>(
      with_.writes,
      [this, name, by](identity_db& db) -> result<changed> {
        auto const all = db.clients.all();
        auto const* const old = find(all, name);
        if (old == nullptr) return refuse(refusal_code::unknown_client);
        TRY(may_manage(db.access.load(), by, old->account, with_.time.now()));
        db.clients.erase(old->account);
        return changed{.now = db.clients.all()};
      },
      [this, name, answer = std::move(answer)](result<changed> done) mutable {
        if (!done) {
          return answer(std::unexpected{done.error()});
        }
        publish(std::move(done->now));
        // Its tokens are worth nothing already.
        access_.change(dismiss{name}, std::nullopt,
                       [answer = std::move(answer)](auto const& gone) mutable {
                         answer(gone ? result<void>{} : std::unexpected{gone.error()});
                       });
      });
}

result<api_clients::token> api_clients::token_for(std::string_view name,
                                                  std::string_view secret) const {
  auto const known = all();
  auto const* const client = find(*known, name);
  auto const shown = digest_of_token(secret);
  if (client == nullptr || !shown || !equal_in_constant_time(client->secret, *shown)) {
    return refuse(refusal_code::wrong_credentials);
  }
  return token{.text = signed_token(*client, with_.time.now() + kTokenLasts), .lasts = kTokenLasts};
}

// The secret's hash is part of what is signed: with a new one the tokens of the old one end.
std::string api_clients::signed_token(api_client const& client, instant until) const {
  auto out = fmt::format("{}{:016x}.{:016x}", kPrefix, std::to_underlying(client.account),
                         static_cast<std::uint64_t>(until.time_since_epoch().count()));
  auto const said = out + "." + to_hex(client.secret);
  return out + "." + to_hex(with_.keys.program.of(std::as_bytes(std::span{said})));
}

bool api_clients::is_token(std::string_view text) {
  return text.starts_with(kPrefix);
}

std::optional<account_id> api_clients::account_of(std::string_view text) const {
  if (text.size() != kTokenText || !is_token(text)) {
    return std::nullopt;
  }
  auto const account = read_hex(text.substr(kPrefix.size(), kNumberDigits));
  auto const until = read_hex(text.substr(kPrefix.size() + kNumberDigits + 1, kNumberDigits));
  if (!account || !until) {
    return std::nullopt;
  }
  auto const known = all();
  auto const client = std::ranges::find(*known, account_id{*account}, &api_client::account);
  auto const ends = instant{milliseconds{static_cast<std::int64_t>(*until)}};
  if (client == known->end() || with_.time.now() >= ends) {
    return std::nullopt;
  }
  auto const right = signed_token(*client, ends);
  auto const is_ours =
      equal_in_constant_time(std::as_bytes(std::span{right}), std::as_bytes(std::span{text}));
  return is_ours ? std::optional{client->account} : std::nullopt;
}

}  // namespace chepiao
