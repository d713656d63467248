#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

#include "back_office/departure_board/departure_chart.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/result.h"
#include "platform/render/write_table.h"

namespace chepiao {
class identity;
}

namespace chepiao::api {

// The list that a crew carries: the sold tickets of a departure, as text in one language.
struct crew_manifest {
  struct stop {
    std::string station;
    std::string arrives;  // "08:05", with "+1" on the next day; empty at the first stop
    std::string departs;
    std::string platform;
    std::vector<std::size_t> boarding{};  // indices of lines
    std::vector<std::size_t> leaving{};
    std::size_t on_board = 0;  // on leaving it
  };
  struct line {
    std::string coach;  // empty without a seat
    std::string seat;   // or "Standing"
    std::string place_class;
    std::size_t from = 0;  // indices of stops
    std::size_t to = 0;
    std::string reference;
    std::string passenger_type;
    std::string products;  // the fare or pass, and the extras
    std::string name;      // empty unless has_names
    std::string document;  // masked
    std::string remark;    // checked in; a test ticket
  };

  sheets::language language{};
  std::string title;
  std::string subtitle;
  bool has_names = false;
  transport_mode mode{};
  bool is_one_unit = false;  // a bus or ferry whose seats need no coach number
  std::vector<stop> stops;   // of the part that runs
  std::vector<line> lines;   // by coach and seat

  char const* word(char const* zh, char const* en) const {
    return language == sheets::language::zh ? zh : en;
  }
  char const* coach_title() const {
    return mode == transport_mode::rail ? word("车厢", "Coach") : word("单元", "Unit");
  }
};

// `names` null: without names and documents. Otherwise it reads the accounts' database.
crew_manifest manifest_of(
    departure_chart const&, timetable const&, identity const* names, sheets::language, instant now);

// A4 pages: the stops, each coach, and who boards and leaves at each stop. Throws
// std::runtime_error.
std::string manifest_pdf(crew_manifest const&);

// One row a ticket, as sheets::table_bytes makes it.
result<std::string> manifest_sheet(crew_manifest const&,
                                   sheets::format,
                                   std::filesystem::path const& scratch_folder);

}  // namespace chepiao::api
