#include "agency/service/office_caretakers.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace chepiao::api::cloud {
namespace {

constexpr auto kToldMax = std::size_t{20};

bool may_settle(access_book const& book, grant const& given, instant now) {
  static auto const kSettling = permission_of("settleTask");
  auto const role = book.roles().find(given.role);
  return role != book.roles().end() && role->second.may[std::to_underlying(kSettling)] &&
         (!given.until || now < *given.until);
}

}  // namespace

std::vector<account_id> office_caretakers::of(agency::office_no office, account_id user) const {
  auto out = std::vector<account_id>{};
  auto const where = back_.now()->where_is(office);
  if (!where) {
    return out;
  }
  auto const book = access_.book();
  auto nearest = std::size_t{0};
  for (auto const& each : book->grants()) {
    if (each.holder == user || !each.where.contains(*where) ||
        !may_settle(*book, each, time_.now())) {
      continue;
    }
    // All parts that hold the office lie in each other: the one with the longest name is nearest.
    auto const nearness = each.where.text().size();
    if (nearness > nearest) {
      nearest = nearness;
      out.clear();
    }
    auto const is_new = std::ranges::find(out, each.holder) == out.end();
    if (nearness == nearest && is_new && out.size() < kToldMax) {
      out.push_back(each.holder);
    }
  }
  return out;
}

}  // namespace chepiao::api::cloud
