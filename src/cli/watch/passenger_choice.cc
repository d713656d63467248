#include "cli/watch/passenger_choice.h"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <utility>

#include <fmt/format.h>

#include "platform/text/ascii.h"

namespace chepiao::upstream {
namespace {

constexpr auto kChildTicket = std::string_view{"2"};

// The listed passengers whom one person of a job may mean.
using passenger_candidates = std::vector<listed_person const*>;

passenger_candidates candidates_for(wanted_person const& who,
                                    std::span<listed_person const> listed) {
  auto out = passenger_candidates{};
  for (auto const& each : listed) {
    if (each.name == who.name && may_be_same_document(each.document, who.document_end)) {
      out.push_back(&each);
    }
  }
  auto const has_type = [&](listed_person const* each) { return each->ticket == who.ticket; };
  if (std::ranges::any_of(out, has_type)) {
    std::erase_if(out, std::not_fn(has_type));
  }
  return out;
}

// A passenger whom one person certainly means is no candidate for the others. Each pass that
// changes anything settles one more person.
void eliminate_chosen(std::vector<passenger_candidates>& all) {
  for (auto pass = std::size_t{0}; pass < all.size(); ++pass) {
    for (auto const& settled : all) {
      for (auto& other : all) {
        if (settled.size() == 1 && other.size() > 1) {
          std::erase(other, settled.front());
        }
      }
    }
  }
}

// A name that is listed n times and wanted n times alike means all of them.
void share_out_namesakes(std::vector<passenger_candidates>& all,
                         std::span<wanted_person const> wanted) {
  for (auto first = std::size_t{0}; first < all.size(); ++first) {
    auto const namesakes = all[first];
    auto alike = std::vector<std::size_t>{};
    for (auto i = first; i < all.size(); ++i) {
      if (all[i] == namesakes && wanted[i].ticket == wanted[first].ticket) {
        alike.push_back(i);
      }
    }
    for (auto n = std::size_t{0}; alike.size() == namesakes.size() && n < alike.size(); ++n) {
      all[alike[n]] = {namesakes[n]};
    }
  }
}

std::unexpected<trouble> passenger_problem(std::size_t index,
                                           std::string_view code,
                                           std::string_view zh,
                                           std::string_view en) {
  return in_trouble(trouble::kind::impossible,
                    coded_message(code, fmt::format("第 {} 位乘车人{}", index + 1, zh),
                                  fmt::format("Passenger {} {}", index + 1, en)));
}

}  // namespace

bool may_be_same_document(std::string_view one, std::string_view other) {
  auto const length = std::min(one.size(), other.size());
  return std::ranges::equal(
      one.substr(one.size() - length), other.substr(other.size() - length),
      [](char a, char b) { return a == '*' || b == '*' || to_upper(a) == to_upper(b); });
}

or_trouble<std::vector<listed_person>> choose_passengers(std::span<wanted_person const> wanted,
                                                         std::span<listed_person const> listed) {
  auto all = std::vector<passenger_candidates>{};
  for (auto const& each : wanted) {
    all.push_back(candidates_for(each, listed));
  }
  eliminate_chosen(all);
  share_out_namesakes(all, wanted);

  auto out = std::vector<listed_person>{};
  for (auto i = std::size_t{0}; i < all.size(); ++i) {
    if (all[i].empty()) {
      return passenger_problem(
          i, "unknown_passenger", "不在账号的乘车人列表中，请检查姓名和 document_end，或先添加",
          "is not on the account's passenger list; check the name and document_end, or add them");
    }
    if (all[i].size() > 1) {
      return passenger_problem(
          i, "ambiguous_passenger",
          "在账号中有同名者，请用 ticket 或 document_end（证件号末尾）区分",
          "shares a name with another passenger of the account; set ticket, or document_end (the "
          "end of the document number)");
    }
    auto person = *all[i].front();
    if (!wanted[i].ticket.empty()) {
      person.ticket = wanted[i].ticket;
    }
    for (auto before = std::size_t{0}; before < i; ++before) {
      if (all[before] == all[i] && person.ticket != kChildTicket &&
          out[before].ticket != kChildTicket) {
        return passenger_problem(i, "duplicate_passenger", "重复出现，请删除一个",
                                 "is listed twice; remove one entry");
      }
    }
    out.push_back(std::move(person));
  }
  return out;
}

}  // namespace chepiao::upstream
