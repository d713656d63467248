#pragma once

#include <bitset>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agency/nlu/flight_term.h"
#include "agency/nlu/phrases.h"
#include "agency/nlu/proposal.h"
#include "platform/base/service_day.h"

namespace chepiao::intents {

struct named_place {
  enum class role : std::uint8_t { unsaid, from, to };
  std::vector<std::string> names{};  // of stations or cities, or one code; several: it may be any
  role is = role::unsaid;
};

struct named_person {
  std::string name{};
  std::string id_no{};
  std::string id_type{};  // empty: an identity card
  std::size_t begin = 0;  // in heard::text
};

// The things that were named, before anybody thinks about what they are for.
struct heard {
  std::bitset<kDeeds> deeds{};  // by sense
  std::vector<named_place> places{};
  std::optional<service_day> day{};
  std::string train{};        // "G1"
  std::string place_class{};  // "O"
  std::uint32_t count = 0;    // of tickets; 0: unsaid
  std::vector<named_person> people{};
  bool is_about_people = false;
  std::vector<std::string> codes{};  // PNRs and offices: "KQ7F3M", "BJP001"
  std::string contact{};             // a telephone number
  std::vector<std::string> unused{};
  // A sentence that is read as one about flights has these instead of places, day, train and class.
  std::vector<flight_term> flight_terms{};
  std::string text{};  // that positions refer to

  bool wants(sense deed) const { return deeds.test(static_cast<std::size_t>(deed)); }
};

enum class travel_mode : std::uint8_t { rail, air };

heard hear(std::string_view said, surroundings const&, travel_mode);

}  // namespace chepiao::intents
