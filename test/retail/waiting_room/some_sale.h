#pragma once

#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "retail/waiting_room/fairness.h"
#include "retail/waiting_room/waiting_hall.h"
#include "test/retail/waiting_room/memory_records.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"

namespace chepiao::test {

// A hall with one sale: doors stand open from minute 1 on, it opens at minute 10 and ends after two
// hours. Two are let in at once, then one every ten seconds. The test is its thread.
class some_sale {
 public:
  explicit some_sale(std::uint64_t seed = 7) : chance{seed} {
    key.fill(std::byte{9});
    open();
  }

  void open() {
    hall.reset();
    hall = std::make_unique<waiting_hall>(records, time, chance, key);
  }

  sale_plan plan() const {
    auto out = sale_plan{};
    out.name = "Spring Festival, first day";
    out.first_day = service_day{20'800};
    out.last_day = service_day{20'801};
    out.doors_at = time.now() + std::chrono::minutes{1};
    out.opens_at = time.now() + std::chrono::minutes{10};
    out.ends_at = time.now() + std::chrono::hours{2};
    out.at_once = 2;
    out.per_minute = 6;
    return out;
  }

  result<sale_id> announce(sale_plan const& p) {
    auto out = result<sale_id>{refuse(refusal_code::overloaded)};
    hall->announce(p, [&](result<sale_id> r) { out = std::move(r); });
    hall->work();
    return out;
  }
  // Nobody is answered before the next work().
  void come(sale_id sale, std::uint64_t account, result<my_place>* told = nullptr) {
    hall->enter(sale, account_id{account}, [told](result<my_place> r) {
      if (told != nullptr) {
        *told = std::move(r);
      }
    });
  }
  result<my_place> enter(sale_id sale, std::uint64_t account) {
    auto out = result<my_place>{refuse(refusal_code::overloaded)};
    come(sale, account, &out);
    hall->work();
    return out;
  }
  my_place place_of(sale_id sale, std::uint64_t account) const {
    auto const found = hall->find(sale, account_id{account});
    EXPECT_TRUE(found) << account;
    return found.value_or(my_place{});
  }
  void pass(milliseconds by) {
    time.advance(by);
    hall->work();
  }
  fairness_report check(sale_id sale, std::uint64_t person = 0) const {
    auto text = std::istringstream{records.whole(sale)};
    return check_fairness(text, {}, person);
  }

  manual_clock time;
  seeded_rng chance;
  digest256 key{};
  memory_records records;
  std::unique_ptr<waiting_hall> hall;
};

inline std::string text_of(fairness_report const& r) {
  auto out = std::string{};
  for (auto const& f : r.findings) {
    out += std::to_string(f.seq) + " " + f.code + " " + f.detail + "\n";
  }
  return out;
}

}  // namespace chepiao::test
