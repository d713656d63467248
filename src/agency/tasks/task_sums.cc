#include "agency/tasks/task_sums.h"

#include <ranges>

#include "platform/base/bytes.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kDigitBits = 7U;
constexpr auto kMoreDigits = std::uint64_t{0x80};

void put_leb128(std::vector<std::byte>& out, std::uint64_t value) {
  for (; value >= kMoreDigits; value >>= kDigitBits) {
    out.push_back(static_cast<std::byte>(value | kMoreDigits));
  }
  out.push_back(static_cast<std::byte>(value));
}

// Inline and without byte_reader: statistics spend most of their time here.
class packed_reader {
 public:
  explicit packed_reader(std::span<std::byte const> in)
      : at_{in.data()}, end_{in.data() + in.size()} {}

  bool at_end() const { return at_ == end_; }

  template <typename Value>
  void read(Value& into) {
    auto value = std::uint64_t{0};
    for (auto shift = 0U; at_ != end_ && shift < 64U; shift += kDigitBits) {
      auto const digit = std::to_integer<std::uint64_t>(*at_++);
      value |= (digit & (kMoreDigits - 1)) << shift;
      if (digit < kMoreDigits) {
        into = static_cast<Value>(value);
        return;
      }
    }
    throw corrupt_bytes{"the packed statistics are cut short"};
  }

 private:
  std::byte const* at_;
  std::byte const* end_;
};

// The order of the fields in a blob.
template <typename Sum, typename Visit>
void visit_packed_fields(Sum& sum, Visit visit) {
  auto& [key, v] = sum;
  [&](auto&... field) { (visit(field), ...); }(
      key.user, key.terminal, key.office, key.type, key.source, key.outcome, v.tasks, v.attempts,
      v.tickets, v.fee, v.fare, v.begun, v.waited, v.worked);
}

}  // namespace

std::uint64_t office_key(agency::office_no office) {
  auto key = std::uint64_t{0};
  for (auto const letter : office.code) {  // ASCII
    key = (key << kDigitBits) | static_cast<unsigned char>(letter);
  }
  return key;
}

agency::office_no office_of_key(std::uint64_t key) {
  auto out = agency::office_no{};
  for (auto& letter : std::views::reverse(out.code)) {
    letter = static_cast<char>(key & (kMoreDigits - 1));
    key >>= kDigitBits;
  }
  return out;
}

task_sum recent_sum_in(sql::statement const& row) {
  auto out = task_sum{};
  auto& [key, v] = out;
  read_row(row, key.quarter, key.user, key.terminal, key.office, key.type, key.source, key.outcome,
           v.tasks, v.attempts, v.tickets, v.fee, v.fare, v.begun, v.waited, v.worked);
  return out;
}

void pack_sum(std::vector<std::byte>& out, task_sum const& sum) {
  visit_packed_fields(sum, [&](auto field) { put_leb128(out, static_cast<std::uint64_t>(field)); });
}

void unpack_sums(std::span<std::byte const> blob,
                 std::int64_t quarter,
                 std::vector<task_sum>& out) {
  out.clear();
  for (auto in = packed_reader{blob}; !in.at_end();) {
    auto& sum = out.emplace_back();
    sum.key.quarter = quarter;
    visit_packed_fields(sum, [&](auto& field) { in.read(field); });
  }
}

}  // namespace chepiao::bureau
