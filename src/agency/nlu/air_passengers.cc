#include "agency/nlu/air_passengers.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

#include "agency/nlu/dated_words.h"
#include "agency/nlu/number_words.h"
#include "agency/nlu/passenger_terms.h"

namespace chepiao::intents {
namespace {

constexpr auto kAirPassengersMax = std::size_t{99};

using passenger_list = std::vector<air_passenger>;

// The people named before and after a term; null where there is none.
struct name_neighbours {
  air_passenger* before = nullptr;
  air_passenger* after = nullptr;
};

name_neighbours neighbours_of(flight_term const& term, passenger_list& all) {
  auto out = name_neighbours{};
  for (auto& each : all) {
    if (each.person.begin < term.begin) {
      out.before = &each;
    } else if (out.after == nullptr) {
      out.after = &each;
    }
  }
  return out;
}

bool stands_before(flight_term const& term, air_passenger const* who, std::string_view text) {
  return who != nullptr && text.find_first_not_of(" :", term.end()) >= who->person.begin;
}

// Types stand before names ("儿童张小明") or after them ("张小明 儿童"). Returns those of nobody
// who is named, as in "张三带婴儿".
std::vector<std::string> assign_types(heard const& sentence, passenger_list& all) {
  auto const text = std::string_view{sentence.text};
  auto const is_type = [](flight_term const& term) {
    return term.kind == term_kind::passenger_type;
  };
  auto const all_lead = std::ranges::all_of(sentence.flight_terms, [&](flight_term const& term) {
    return !is_type(term) || stands_before(term, neighbours_of(term, all).after, text);
  });
  auto unnamed = std::vector<std::string>{};
  for (auto const& term : sentence.flight_terms) {
    if (!is_type(term)) continue;
    auto const [before, after] = neighbours_of(term, all);
    auto const name_end =
        before == nullptr ? 0
                          : std::min(before->person.begin + before->person.name.size(), term.begin);
    auto const gap = text.substr(name_end, term.begin - name_end);
    auto const is_parted =
        before == nullptr ||
        std::ranges::any_of(std::array{"和", "带", "与", " and ", " with "},
                            [&](char const* word) { return gap.contains(word); });
    auto const leads = stands_before(term, after, text) &&
                       (is_parted || !before->type.empty() || (all_lead && !gap.empty()) ||
                        after->person.begin == term.end());
    if (leads) {
      after->type = term.value;
    } else if (!is_parted && (before->type.empty() || before->type == term.value)) {
      before->type = term.value;
    } else {
      unnamed.push_back(term.value);
    }
  }
  return unnamed;
}

void assign_details(heard const& sentence, passenger_list& all) {
  for (auto const& term : sentence.flight_terms) {
    auto const [before, after] = neighbours_of(term, all);
    if (term.kind == term_kind::birthday) {
      auto* const who = before != nullptr && before->birthday.empty() ? before : after;
      if (who != nullptr) who->birthday = term.value;
    } else if (term.kind == term_kind::passport && before != nullptr &&
               before->person.id_no.empty()) {
      before->person.id_no = term.value;
      before->person.id_type = "PP";
    }
  }
}

std::string birthday_in_resident_id(named_person const& person) {
  constexpr auto kIdLength = std::size_t{18};
  if (person.id_no.size() != kIdLength) return {};
  auto const born = read_dated(std::string_view{person.id_no}.substr(6, 8), {});
  return born.length > 0 ? iso_date(born.date) : std::string{};
}

// Both are ISO dates.
std::uint32_t age_on(std::string_view birthday, std::string_view date) {
  if (date <= birthday) return 0;
  auto const years = read_number(date).value - read_number(birthday).value;
  return date.substr(4) < birthday.substr(4) ? years - 1 : years;
}

void type_by_age(air_passenger& who, std::string_view travel_date) {
  auto const born = who.birthday.empty() ? birthday_in_resident_id(who.person) : who.birthday;
  if (born.empty()) return;
  if (who.type.empty()) who.type = passenger_type_at_age(age_on(born, travel_date));
  if (who.type != "ADT") who.birthday = born;
}

// Gives counted types to the named in order, and adds who is left over.
void apply_counts(heard const& sentence, passenger_list& all) {
  for (auto const* const type : {"ADT", "CHD", "INF"}) {
    auto left = -std::ranges::count(all, type, &air_passenger::type);
    for (auto const& term : sentence.flight_terms) {
      left += term.kind == term_kind::headcount && term.value == type ? term.count : 0;
    }
    // In "张三带一个婴儿" only the infant is counted, and 张三 is not it.
    auto const counts_adults = std::ranges::any_of(sentence.flight_terms, [](auto const& term) {
      return term.kind == term_kind::headcount && term.value == "ADT";
    });
    for (auto i = std::size_t{counts_adults ? 0U : 1U}; i < all.size() && left > 0; ++i) {
      if (all[i].type.empty()) {
        all[i].type = type;
        --left;
      }
    }
    for (; left > 0 && all.size() < kAirPassengersMax; --left) {
      all.push_back({.type = type});
    }
  }
}

}  // namespace

std::vector<air_passenger> air_passengers_in(heard const& sentence, std::string_view travel_date) {
  auto all = passenger_list{};
  for (auto const& person : sentence.people) {
    all.push_back({.person = person});
  }
  auto const unnamed = assign_types(sentence, all);
  assign_details(sentence, all);
  for (auto& each : all) {
    type_by_age(each, travel_date);
  }
  apply_counts(sentence, all);
  for (auto const& type : unnamed) {
    all.push_back({.type = type});
  }
  all.resize(std::min(std::max<std::size_t>(all.size(), sentence.count), kAirPassengersMax));
  for (auto& each : all) {
    if (each.type.empty()) each.type = "ADT";
  }
  return all;
}

}  // namespace chepiao::intents
