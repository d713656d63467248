#include "catalog/fare/band_formula.h"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/fare/fare_of.h"
#include "catalog/fare/native_tariff.h"
#include "test/catalog/timetable/shared_data.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

// The published formula of conventional trains, K, T and Z with air conditioning.
constexpr auto kFormula = R"toml(
[[band_table]]
kinds = ["K", "T", "Z"]
class = "hard_seat"
minor_per_1000_km = 5861
taper = [
  { to_km = 200, percent = 100 }, { to_km = 500, percent = 90 }, { to_km = 1000, percent = 80 },
  { to_km = 1500, percent = 70 }, { to_km = 2500, percent = 60 }, { to_km = 5000, percent = 50 },
]
sections = [
  { to_km = 200, width_km = 10 }, { to_km = 400, width_km = 20 }, { to_km = 700, width_km = 30 },
  { to_km = 1100, width_km = 40 }, { to_km = 1600, width_km = 50 }, { to_km = 2200, width_km = 60 },
  { to_km = 2900, width_km = 70 }, { to_km = 3700, width_km = 80 }, { to_km = 4600, width_km = 90 },
  { to_km = 5000, width_km = 100 },
]
parts = { seat = 100, fast = 40, air_conditioning = 25 }
minimum_km = { seat = 20, fast = 100, air_conditioning = 20 }
stock_percent = 150
fees = [{ amount = 50, fare_to = 500 }, { amount = 100, fare_from = 501 }, { amount = 100, km_from = 201 }]
rounding = { step = 50, mode = "half_up" }
)toml";

class network {
 public:
  network() {
    schedule_.zones = {"Asia/Shanghai"};
    schedule_.place_classes = {{"hard_seat", "硬座", "Hard seat"},
                               {"hard_sleeper", "硬卧", "Hard sleeper"}};
    schedule_.build_index();
  }
  void write(std::string const& name, std::string const& text) const {
    std::ofstream{folder_.path() / name, std::ios::binary} << text;
  }
  tariff import() {
    report_ = {};
    return native_tariff(folder_.path(), schedule_, report_).value_or(tariff{});
  }
  std::optional<minor_units> price(tariff const& t,
                                   int km,
                                   std::optional<seat_position> berth = {},
                                   int place_class = 0) const {
    auto run = service{.key = "K1", .numbers = {"K1"}, .kind = "K", .calls = {}};
    run.calls = {{.at = station_id{0}, .distance_m = 0},
                 {.at = station_id{1}, .distance_m = km * 1000}};
    auto const made =
        fare_of(t, schedule_,
                {.run = run,
                 .day = {},
                 .from = stop_index{0},
                 .to = stop_index{1},
                 .place_class = place_class_id{static_cast<std::uint8_t>(place_class)},
                 .sold_at = {},
                 .berth = berth});
    return made ? std::optional{made->to_pay} : std::nullopt;
  }

  test::temporary_folder folder_;
  timetable schedule_;
  import_report report_;
};

TEST(band_formula, takes_the_middle_of_the_section_with_tapered_rate_and_fees) {
  auto world = network{};
  world.write("fares.toml", kFormula);
  auto const t = world.import();
  ASSERT_EQ(t.bands.size(), 3U);
  auto const& rows = t.bands.front().rows;
  EXPECT_EQ(rows.front().km_from, 1);
  EXPECT_EQ(rows.front().km_to, 10);
  EXPECT_EQ(rows.back().km_to, 5'000);
  // 401-430 km: at 415 km 200 + 215 x 0.9 = 393.5 km of 5.861 fen are 2,306.3 fen. Seat 3,459.5,
  // fast 1,383.8, air 864.9 with the factor 1.5; 5,708 and two fees of 1 yuan: 5,908 -> 59.00.
  EXPECT_EQ(world.price(t, 401), minor_units{5'900});
  EXPECT_EQ(world.price(t, 430), minor_units{5'900});
  EXPECT_NE(world.price(t, 431), minor_units{5'900});
  // 1-10 km: charged for 20 km, the fast part for 100: 176 + 352 + 44 = 572 and the ticket: 6.50.
  EXPECT_EQ(world.price(t, 3), minor_units{650});
  EXPECT_EQ(world.price(t, 5'001), std::nullopt);
}

TEST(band_formula, keeps_parts_for_the_discounts) {
  auto f = band_formula{};
  f.minor_per_1000_km = 10'000;
  f.sections = {{.to_km = 100, .width_km = 100}};
  f.percents = {100, 20, 0, 110, 0};
  f.minimum_km = {0, 100, 0, 400, 0};
  f.fees = {{.amount = minor_units{1'000}}};
  f.round = {.step = 100, .mode = rounding_mode::up};
  auto const parts = bands_by(f).front().parts;
  // At 50 km: seat 500, fast for 100 km 200, sleeper for 400 km 4,400, booking 1,000.
  EXPECT_EQ(parts[fare_part::seat], minor_units{500});
  EXPECT_EQ(parts[fare_part::fast], minor_units{200});
  EXPECT_EQ(parts[fare_part::sleeper], minor_units{4'400});
  EXPECT_EQ(parts[fare_part::fees], minor_units{1'000});
  EXPECT_EQ(parts.total(), minor_units{6'100});
}

TEST(band_formula, has_rows_pinned_by_hand) {
  auto world = network{};
  world.write("fares.toml",
              std::string{kFormula} + "pin = [{ km_from = 401, km_to = 430, amount = 6250 }]\n");
  auto const t = world.import();
  EXPECT_EQ(world.price(t, 415), minor_units{6'250});
  world.write("fares.toml",
              std::string{kFormula} + "pin = [{ km_from = 400, km_to = 430, amount = 6250 }]\n");
  EXPECT_THROW(world.import(), unusable_feed);
}

TEST(band_table, is_read_with_a_reason_for_every_row_left_out) {
  auto world = network{};
  world.write("bands.csv",
              "kind,class,berth,km_from,km_to,amount\n"
              "K,hard_seat,,1,10,800\n"
              "K,hard_seat,,11,20,-\n"
              "K,hard_seat,,11,20,0\n"
              "K,hard_seat,,10,20,900\n"
              "K,hard_seat,,30,21,900\n"
              "K,hard_seat,side,21,30,900\n"
              "K,soft_seat,,21,30,900\n"
              "K,hard_seat,,21,30,nine\n"
              "K,hard_sleeper,upper,1,10,5400\n"
              "K,hard_sleeper,lower,1,10,6100\n");
  auto const t = world.import();
  EXPECT_EQ(world.report_.reasons, (std::map<std::string, std::uint64_t>{{"bad_amount", 1},
                                                                         {"bad_band", 2},
                                                                         {"overlapping_band", 1},
                                                                         {"unknown_class", 1}}));
  EXPECT_EQ(world.report_.ignored_reasons, (std::map<std::string, std::uint64_t>{{"no_price", 2}}));
  EXPECT_EQ(world.price(t, 10), minor_units{800});
  EXPECT_EQ(world.price(t, 11), std::nullopt);
  EXPECT_EQ(world.price(t, 5, seat_position::upper_berth, 1), minor_units{5'400});
  EXPECT_EQ(world.price(t, 5, {}, 1), minor_units{6'100});
}

TEST(fares_toml, is_refused_with_line_and_reason) {
  auto const why = [](std::string const& text) -> std::string {
    auto world = network{};
    world.write("fares.toml", text);
    try {
      world.import();
    } catch (unusable_feed const& wrong) {
      EXPECT_EQ(wrong.code(), "bad_fares");
      return wrong.what();
    }
    return "read";
  };
  using testing::HasSubstr;
  EXPECT_THAT(why("mirror = \"yes\""), HasSubstr("fares.toml, line 1"));
  EXPECT_THAT(why("[[multiplier]]\ngroup = \"a\"\npermille = 5001"), HasSubstr("permille"));
  EXPECT_THAT(why("[[multiplier]]\ngroup = \"a\"\npermile = 1"), HasSubstr("permile is not a valid key"));
  EXPECT_THAT(why("[[multiplier]]\ngroup = \"a\"\npermille = 1\nweekdays = \"8\""),
              HasSubstr("weekdays"));
  EXPECT_THAT(why("[[multiplier]]\ngroup = \"a\"\npermille = 1\n"
                  "departs = { from = \"6\", until = \"9:00\" }"),
              HasSubstr("time of the day"));
  auto many = std::string{};
  for (auto const* group : {"a", "b", "c", "d", "e"}) {
    many += "[[multiplier]]\ngroup = \"" + std::string{group} + "\"\npermille = 1\n";
  }
  EXPECT_THAT(why(many), HasSubstr("at most 4 groups"));
  EXPECT_THAT(why("[[passenger_rule]]\ntype = \"dog\""), HasSubstr("type is adult"));
  EXPECT_THAT(why("[[band_table]]\nclass = \"hard_seat\"\nminor_per_1000_km = 1"),
              HasSubstr("sections is missing"));
  EXPECT_EQ(why(kFormula), "read");
}

struct trusted_row {
  int km_from = 0;
  int km_to = 0;
  std::int64_t fen = 0;
};

// Rows with at least 20 observations of which half agree, of the class that begins in this column.
std::vector<trusted_row> trusted_rows(std::filesystem::path const& file,
                                      std::string const& column) {
  auto in = std::ifstream{file};
  auto rows = std::vector<trusted_row>{};
  auto at = std::size_t{0};
  for (auto line = std::string{}; std::getline(in, line);) {
    auto fields = std::vector<std::string>{};
    auto cells = std::istringstream{line};
    for (auto cell = std::string{}; std::getline(cells, cell, ',');) {
      fields.push_back(cell);
    }
    fields.resize(30);
    if (at == 0) {
      at = static_cast<std::size_t>(std::ranges::find(fields, column) - fields.begin());
    } else if (!fields[at].empty() && std::stoi(fields[at + 1]) >= 20 &&
               std::stod(fields[at + 2]) >= 0.5) {
      rows.push_back({std::stoi(fields[0]), std::stoi(fields[1]),
                      static_cast<std::int64_t>(std::stod(fields[at]) * 100 + 0.5)});
    }
  }
  return rows;
}

#define NEEDS_TABLE(file) NEEDS_SHARED_DATA(file, "cn-fare-bands-derived-2016/fare_bands_KTZ.csv")

TEST(ktz_table, is_reproduced_exactly) {
  NEEDS_TABLE(file);
  auto const columns = std::vector<std::tuple<std::string, std::string, std::size_t>>{
      {"hard_seat", "", 84},
      {"hard_sleeper_upper", "upper", 87},
      {"hard_sleeper_middle", "middle", 76},
      {"hard_sleeper_lower", "lower", 76}};
  auto world = network{};
  auto csv = std::string{"kind,class,berth,km_from,km_to,amount\n"};
  for (auto const& [column, berth, size] : columns) {
    auto const rows = trusted_rows(file, column);
    ASSERT_EQ(rows.size(), size) << column;
    for (auto const& row : rows) {
      csv += std::string{"K,"} + (berth.empty() ? "hard_seat" : "hard_sleeper") + ',' + berth +
             ',' + std::to_string(row.km_from) + ',' + std::to_string(row.km_to) + ',' +
             std::to_string(row.fen) + '\n';
    }
  }
  world.write("bands.csv", csv);
  auto const t = world.import();
  EXPECT_TRUE(world.report_.reasons.empty());
  auto const levels =
      std::map<std::string, std::optional<seat_position>>{{"", {}},
                                                          {"upper", seat_position::upper_berth},
                                                          {"middle", seat_position::middle_berth},
                                                          {"lower", seat_position::lower_berth}};
  for (auto const& [column, berth, size] : columns) {
    for (auto const& row : trusted_rows(file, column)) {
      for (auto const km : {row.km_from, (row.km_from + row.km_to) / 2, row.km_to}) {
        EXPECT_EQ(world.price(t, km, levels.at(berth), berth.empty() ? 0 : 1), minor_units{row.fen})
            << column << ' ' << km << " km";
      }
    }
  }
}

// The published formula is no more than near to the printed table: this is how near.
TEST(ktz_table, lies_near_the_published_formula) {
  NEEDS_TABLE(file);
  auto world = network{};
  world.write("fares.toml", kFormula);
  auto const t = world.import();
  auto error = std::int64_t{0};
  auto worst = std::int64_t{0};
  auto const rows = trusted_rows(file, "hard_seat");
  for (auto const& row : rows) {
    auto const made = world.price(t, row.km_to);
    ASSERT_TRUE(made.has_value()) << row.km_to;
    auto const off = std::abs(count(*made) - row.fen);
    error += off;
    worst = std::max(worst, off);
  }
  auto const mean = error / static_cast<std::int64_t>(rows.size());
  RecordProperty("mean_fen", std::to_string(mean));
  EXPECT_LE(mean, 150) << "worst " << worst;
}

}  // namespace
}  // namespace chepiao
