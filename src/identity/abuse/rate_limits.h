#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "identity/abuse/crowd_table.h"
#include "platform/base/enum_table.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/runtime/token_bucket.h"

namespace chepiao {

// What somebody wants, as far as it matters how often.
enum class errand : std::uint8_t {
  browse,  // searches, departures, seat maps, quotes
  hold,    // new orders, joining the waitlist
  sign_in,
  sign_up,
  challenge,       // asking for one, or for a name of a device
  failed_sign_in,  // not asked for, but counted: beyond it a challenge comes first
};
constexpr auto kErrands = kEnumCount<errand>;

// Who asks, as far as it is known.
struct asker {
  std::optional<account_id> account;
  std::uint64_t device = 0;   // 0: none was named
  std::uint64_t network = 0;  // subscriber_of()
};

enum class limited_by : std::uint8_t { account, device, address };
constexpr auto kLimits = kEnumCount<limited_by>;

constexpr std::string_view name_of(errand e) {
  constexpr auto kNames = std::to_array<std::string_view>({
      "browse", "hold", "sign_in", "sign_up", "challenge", "failed_sign_in"});
  return enum_entry(kNames, e);
}
constexpr std::string_view name_of(limited_by l) {
  constexpr auto kNames = std::to_array<std::string_view>({"account", "device", "address"});
  return enum_entry(kNames, l);
}

// So many at once, then one each time that long. A burst of 0: no limit.
struct pace_limit {
  std::int64_t burst = 0;
  std::chrono::microseconds each{0};
};

struct rate_rules {
  struct row {
    std::array<pace_limit, kLimits> limits;  // by account, device and address
    // Whoever names an account or a device takes this part of what others take of an address: they
    // are held to their own limits.
    std::int64_t known_percent = 10;
  };
  // By errand. Nobody reaches them by hand; an address may be a school or a company.
  std::array<row, kErrands> rows = std::to_array({
      row{{pace_limit{120, std::chrono::milliseconds{200}},
           pace_limit{120, std::chrono::milliseconds{200}},
           pace_limit{2'000, std::chrono::milliseconds{5}}}},
      row{{pace_limit{20, std::chrono::seconds{3}}, pace_limit{40, std::chrono::seconds{1}},
           pace_limit{400, std::chrono::milliseconds{50}}}},
      row{{pace_limit{}, pace_limit{20, std::chrono::seconds{10}},
           pace_limit{200, std::chrono::milliseconds{200}}}},
      row{{pace_limit{}, pace_limit{5, std::chrono::minutes{5}},
           pace_limit{50, std::chrono::seconds{1}}},
          100},
      row{{pace_limit{}, pace_limit{60, std::chrono::seconds{1}},
           pace_limit{1'000, std::chrono::milliseconds{50}}}},
      row{{pace_limit{}, pace_limit{5, std::chrono::minutes{5}},
           pace_limit{50, std::chrono::seconds{20}}},
          100},
  });
  std::size_t remembered_max = 262'144;  // 24 bytes each
};

// A limit that was reached, and when there is room again.
struct limit_reached {
  limited_by by{};
  instant until{};
};

// Token buckets. Any thread.
class rate_limits {
 public:
  rate_limits(rate_rules const&, siphash_key);

  // Nothing when the asker may go ahead; it is counted then. Who is refused is not counted.
  std::optional<limit_reached> count(asker const&, errand, instant now);
  // The same, but nothing is counted.
  std::optional<limit_reached> look(asker const&, errand, instant now);

 private:
  struct bucket {
    token_bucket tokens;  // in microseconds
    std::int64_t worth(instant now) const;
  };

  enum class counting : std::uint8_t { yes, no };
  std::optional<limit_reached> ask(asker const&, errand, counting, instant now);
  // A part of one bucket.
  struct share {
    std::uint64_t bucket = 0;
    pace_limit limit;
    std::chrono::microseconds size{0};
  };
  // How long it takes until there is room; 0: there is.
  std::chrono::microseconds take(share const&, counting, instant now);
  void give_back(share const&, counting, instant now);

  rate_rules const rules_;
  crowd_table<bucket> buckets_;
};

}  // namespace chepiao
