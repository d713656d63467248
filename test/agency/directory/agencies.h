#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "agency/directory/back_office.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

// An operator with two agencies, Acme (offices in Beijing and Shanghai) and Bolt, on a clock that
// stands still.

namespace chepiao::test {

inline constexpr auto kChief = account_id{1};     // administers the whole operator
inline constexpr auto kAnna = account_id{2};      // administers Acme
inline constexpr auto kBo = account_id{3};        // administers Bolt
inline constexpr auto kLi = account_id{0xA11CE};  // publishes tasks for Acme

inline scope at(std::string_view text) {
  return scope::parse(text).value();
}
inline agency::office_no office_named(std::string_view text) {
  return agency::office_no::parse(text).value();
}
inline offices::editor chief() {
  return {.who = kChief, .over = offices::reach::everywhere()};
}
inline offices::editor anna() {
  return {.who = kAnna, .over = offices::reach{{at("/acme")}}};
}
inline offices::editor bo() {
  return {.who = kBo, .over = offices::reach{{at("/bolt")}}};
}

inline auto const kBeijing = office_named("BJP001");
inline auto const kShanghai = office_named("SHH001");
inline auto const kBolt = office_named("CDW001");

inline offices::office beijing() {
  return {.number = kBeijing, .name = "北京一部", .where = at("/acme/beijing"), .station = "BJP"};
}

// "not_allowed scope", or nothing when it was done.
template <typename Value>
std::string why_not(result<Value> const& outcome) {
  if (outcome) {
    return {};
  }
  auto const& [code, field] = outcome.error();
  return std::string{row_of(code).wire_code} + (field.empty() ? "" : " " + field);
}

class agencies {
 public:
  agencies() {
    open();
    office_->offices.put(beijing(), chief()).value();
    office_->offices
        .put({.number = kShanghai, .name = "上海", .where = at("/acme/shanghai"), .station = "SHH"},
             chief())
        .value();
    office_->offices
        .put({.number = kBolt, .name = "成都", .where = at("/bolt"), .station = "CDW"}, chief())
        .value();
    office_->members.put(li(), chief()).value();
  }

  static offices::member li() {
    return {.account = kLi,
            .username = "li-ming",
            .where = at("/acme/beijing"),
            .status = offices::member_status::active};
  }

  void open() { office_.emplace(folder_.path(), key, time, random_); }
  void close() { office_.reset(); }
  void open_again() {
    close();
    open();
  }

  offices::back_office* operator->() { return &*office_; }
  std::filesystem::path const& folder() const { return folder_.path(); }

  manual_clock time;
  digest256 key{std::byte{7}};

 private:
  temporary_folder folder_;
  seeded_rng random_{7};
  std::optional<offices::back_office> office_;
};

}  // namespace chepiao::test
