// Journeys with changes on the real national timetable, when it is on this machine.

#include <chrono>
#include <cstdlib>
#include <string>

#include <gtest/gtest.h>

#include "catalog/import/import.h"
#include "catalog/routing/planner.h"
#include "test/catalog/timetable/exact_journeys.h"
#include "test/catalog/timetable/shared_data.h"
#include "test/support/seeded_rng.h"

namespace chepiao {
namespace {

// CHEPIAO_QUESTIONS asks for more of them: each takes the exact search a good part of a second.
std::uint64_t questions() {
  auto const* const wanted = std::getenv("CHEPIAO_QUESTIONS");
  return wanted != nullptr ? std::strtoull(wanted, nullptr, 10) : 6;
}

// Every other station by its traffic, the others by chance; every third question for a whole city.
std::vector<station_id> some_place(timetable const& t, test::seeded_rng& random) {
  auto const& s = t.services[random.below(t.services.size())];
  auto const busy = s.calls[random.below(s.calls.size())].at;
  auto const any = static_cast<station_id>(random.below(t.stations.size()));
  auto const chosen = random.below(2) == 0 ? busy : any;
  auto const& city = t.stations[std::to_underlying(chosen)].city;
  auto const whole = random.below(3) == 0 && !city.empty();
  return whole ? resolve_place(t, city) : std::vector{chosen};
}

TEST(planning_nationwide, agrees_with_the_exact_search) {
  NEEDS_SHARED_DATA(data, "cn-timetable-2019");
  auto options = import_options{};
  auto const date = *parse_service_day("2026-11-22");
  options.today = date;
  options.stations = test::shared_data("cn-stations-2024/stations.txt");
  auto const made = import_cn(data, nullptr, options, {});
  auto const& t = made.schedule;
  auto rules = change_rules{};
  rules.duration_max = std::chrono::hours{72};
  auto const plan = planner{t, rules};
  auto exact = test::exact_journeys{t, rules, date};
  auto random = test::seeded_rng{2'026};
  auto answered = std::uint64_t{0};
  auto changing = std::uint64_t{0};
  for (auto n = std::uint64_t{0}; n < questions(); ++n) {
    auto const q = journey_question{.from = some_place(t, random),
                                    .to = some_place(t, random),
                                    .date = date,
                                    .changes_max = n % 4 == 3 ? 1U : 2U};
    auto const percent = 45 * (n % 3);
    auto const filter = [&](departure_id id, stop_index from, stop_index to) {
      auto const mixed = (std::hash<departure_id>{}(id) + std::to_underlying(from) * 131ULL +
                          std::to_underlying(to)) *
                         0x9E3779B97F4A7C15ULL;
      return (mixed >> 33U) % 100 >= percent;
    };
    auto const got = plan(q, filter);
    ASSERT_EQ(test::values_of(got), exact(q, filter)) << "question " << n;
    answered += got.empty() ? 0 : 1;
    for (auto const& j : got) {
      ASSERT_EQ(test::wrong_with(j, t, rules, q, filter), "");
      changing += j.changes() > 0 ? 1 : 0;
    }
  }
  std::printf("%llu questions, %llu with an answer, %llu journeys with changes\n",
              static_cast<unsigned long long>(questions()),
              static_cast<unsigned long long>(answered), static_cast<unsigned long long>(changing));
  EXPECT_GT(answered, questions() / 3);
  EXPECT_GT(changing, questions());
}

}  // namespace
}  // namespace chepiao
