#include "identity/accounts/second_factors.h"

#include <algorithm>
#include <array>
#include <mutex>
#include <span>
#include <utility>

#include "identity/accounts/customer_directory.h"
#include "identity/accounts/decision.h"
#include "platform/base/guarded_clock.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"

namespace chepiao {
namespace {

constexpr auto kPaperCodes = 10;
constexpr auto kPaperCodeSize = std::size_t{10};  // characters of base32

cell place_of(account_id account) {
  return {"factors.secret", std::to_underlying(account)};
}

// "ABCDE-FGHIJ": 48 bits and two more.
std::string new_paper_code(rng& random) {
  auto bytes = std::array<std::byte, 7>{};
  random.fill(bytes);
  auto code = to_base32(bytes).substr(0, kPaperCodeSize);
  code.insert(kPaperCodeSize / 2, "-");
  return code;
}

// As it may be typed from paper.
std::string normal_code(std::string_view code) {
  auto out = std::string{};
  for (auto const c : code) {
    if (c != '-' && c != ' ') {
      out += to_upper(c);
    }
  }
  return out;
}

struct enrolled {
  std::vector<std::string> codes;
  std::vector<digest256> gone;
};

}  // namespace

second_factors::second_factors(identity_means const& with, session_book& sessions)
    : with_{with},
      sessions_{sessions},
      known_{with.readers.with([](identity_db& db) { return db.factors.all(); })} {}

bool second_factors::has(account_id account) const {
  auto const guard = std::shared_lock{mutex_};
  return known_.contains(account);
}

totp_secret second_factors::new_secret() const {
  auto secret = totp_secret{};
  with_.random.fill(secret);
  return secret;
}

void second_factors::enrol(open_session const& by,
                           enrolment wish,
                           std::move_only_function<void(result<std::vector<std::string>>)> answer) {
  decide<enrolled>(
      with_.writes,
      [this, by, wish = std::move(wish)](identity_db& db) -> result<enrolled> {
        auto codes = TRY(replaced(db, by.account, wish));
        return enrolled{.codes = std::move(codes),
                        .gone = session_book::erase_others(db, by.account, by.session)};
      },
      [this, account = by.account, answer = std::move(answer)](result<enrolled> done) mutable {
        if (!done) {
          answer(std::unexpected{done.error()});
          return;
        }
        {
          auto const guard = std::lock_guard{mutex_};
          known_.insert(account);
        }
        sessions_.forget(done->gone);
        answer(std::move(done->codes));
      });
}

result<std::vector<std::string>> second_factors::replaced(identity_db& db,
                                                          account_id account,
                                                          enrolment const& wish) const {
  TRY(take(db, account, wish.present));
  auto const step = totp_match(wish.secret, normal_code(wish.code), with_.time.now(), 0);
  if (!step) {
    return refuse(refusal_code::code_invalid, "code");
  }
  db.factors.erase(account);
  db.factors.put({.account = account,
                  .secret = with_.seals.seal(chars_of(wish.secret), place_of(account)),
                  .used_step = *step});
  auto codes = std::vector<std::string>{};
  for (auto i = 0; i < kPaperCodes; ++i) {
    codes.push_back(new_paper_code(with_.random));
    db.factors.add_code(account, digest_of_code(codes.back()));
  }
  return codes;
}

void second_factors::remove(account_id account,
                            std::string code,
                            std::move_only_function<void(result<void>)> answer) {
  decide<void>(
      with_.writes,
      [this, account, code = std::move(code)](identity_db& db) -> result<void> {
        TRY(take(db, account, code));
        db.factors.erase(account);
        return {};
      },
      [this, account, answer = std::move(answer)](result<void> done) mutable {
        if (done) {
          auto const guard = std::lock_guard{mutex_};
          known_.erase(account);
        }
        answer(std::move(done));
      });
}

void second_factors::reset(account_id staff,
                           account_id account,
                           std::move_only_function<void(result<void>)> answer) {
  using tokens = std::vector<digest256>;
  decide<tokens>(
      with_.writes,
      [this, staff, account](identity_db& db) -> result<tokens> {
        TRY(check_account_control(db, staff, account, with_.time.now()));
        db.factors.erase(account);
        return session_book::erase_others(db, account, session_id{});
      },
      [this, account, answer = std::move(answer)](result<tokens> ended) mutable {
        if (!ended) {
          return answer(std::unexpected{std::move(ended).error()});
        }
        sessions_.forget(*ended);
        {
          auto const guard = std::lock_guard{mutex_};
          known_.erase(account);
        }
        answer({});
      });
}

result<void> second_factors::take(identity_db& db,
                                  account_id account,
                                  std::string_view code) const {
  auto factor = db.factors.find(account);
  if (!factor) {
    return {};
  }
  if (code.empty()) {
    return refuse(refusal_code::second_factor_required);
  }
  auto const secret = with_.seals.open(factor->secret, place_of(account));
  if (auto const step = totp_match(std::as_bytes(std::span{secret}), normal_code(code),
                                   sign_in_time(with_.time), factor->used_step)) {
    factor->used_step = *step;
    db.factors.put(*factor);
    return {};
  }
  return db.factors.take_code(account, digest_of_code(code))
             ? result<void>{}
             : refuse(refusal_code::code_invalid, "code");
}

digest256 second_factors::digest_of_code(std::string_view code) const {
  auto const normal = "paper " + normal_code(code);
  return with_.keys.code.of(std::as_bytes(std::span{normal}));
}

}  // namespace chepiao
