#include "bench/load/resident.h"

#include <array>
#include <cstddef>
#include <string_view>

#include <fmt/format.h>

namespace chepiao::load {
namespace {

constexpr auto kSurnames =
    std::to_array<std::string_view>({"王", "李", "张", "刘", "陈", "杨", "黄", "赵"});
constexpr auto kGivenNames =
    std::to_array<std::string_view>({"伟", "芳", "秀英", "敏", "建华", "静", "志强", "丽"});

// ISO 7064 MOD 11-2.
char id_check_character(std::string_view digits) {
  auto sum = std::size_t{0};
  for (auto const digit : digits) {
    sum = (sum + static_cast<std::size_t>(digit - '0')) * 2;
  }
  return std::string_view{"10X98765432"}[sum % 11];
}

}  // namespace

resident resident_of(std::uint64_t number) {
  auto const take = [&number](std::uint64_t count) {
    auto const part = number % count;
    number /= count;
    return part;
  };
  auto const region = 110'000 + take(550'000);
  auto const year = 1950 + take(55);
  auto const month = 1 + take(12);
  auto const day = 1 + take(28);
  auto id = fmt::format("{}{}{:02}{:02}{:03}", region, year, month, day, take(1000));
  id += id_check_character(id);
  auto name = std::string{kSurnames[take(kSurnames.size())]};
  name += kGivenNames[take(kGivenNames.size())];
  return {.name = std::move(name), .id_number = std::move(id)};
}

}  // namespace chepiao::load
