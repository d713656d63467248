#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <limits>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "retail/order_notices/order_letters.h"
#include "retail/watch/watchman.h"
#include "test/notify/outbox/letters.h"
#include "test/retail/order_notices/a_journey.h"
#include "test/sales/pipeline/rig.h"
#include "test/support/temporary_folder.h"
#include "test/support/world_catalog.h"

// A watch job has ordered, and its owner is to pay: that is told once, whenever the program dies.

namespace chepiao::test {
namespace {

using outbound::letter_kind;
using outbound::letter_state;

constexpr auto kJob = watch_id{0xABCDEF};
constexpr auto kOwner = account_id{1};

// One seat on G1, and five on G2.
std::shared_ptr<small_world const> two_trains_of_tomorrow() {
  auto world = std::make_shared<small_world>();
  world->add(
      {.number = "G1", .stops = {"Aton", "Bton"}, .classes = {{.code = "second", .seats = 1}}});
  world->add(
      {.number = "G2", .stops = {"Aton", "Bton"}, .classes = {{.code = "second", .seats = 5}}});
  world->finish();
  return world;
}

watch_wish a_seat_on_g1() {
  return {.days = {kToday + 1},
          .ways = {{.from = "Aton", .to = "Bton"}},
          .classes = {"second"},
          .services = {"G1"},
          .not_services = {},
          .passengers = {{passenger_id{1}, document_hash{1}, passenger_type::adult}},
          .waitlist = true};
}

// What the disks say at some moment.
struct disks {
  journal::memory_disk journal;
  std::filesystem::path jobs;
  std::filesystem::path letters;
};

// One life of the program, as far as it takes part. It works on the disks that it is given.
class program {
 public:
  program(std::shared_ptr<small_world const> world, disks const& on)
      : things_{.world = std::move(world),
                .disk = std::make_shared<journal::memory_disk>(on.journal),
                .files = {}},
        records_{on.jobs},
        box_{on.letters,
             {.from = {"Demo Rail", "tickets@rail.example"}, .patience_at_the_end = {}},
             outbound::test::plain_seal(),
             nobody_answers_,
             things_.time},
        letters_{
            {.catalog = catalog_,
             .projected = projected_,
             .orders = orders_,
             .data_folder = folder_.path(),
             .jobs = records_,
             .time = things_.time,
             .box = box_,
             .who = [](account_id,
                       letter_kind) { return std::vector{recipient{"lina@example.org", {}}}; },
             .buyers = guest_buyers()},
            box_.position().value_or(0)},
        watch_{{.catalog = catalog_,
                .sales = life_.sales,
                .records = records_,
                .time = things_.time}} {
    watch_.on_work([] {});  // it works when the test says so
    life_.sales.add_listener(projected_, 0);
    life_.sales.add_listener(letters_, box_.position().value_or(0));
    life_.sales.add_listener(watch_, 0);
    life_.sales.start();
    watch_.begin([](account_id, watch_id) { return watchman::found_out{}; });
  }
  ~program() { life_.sales.stop(); }
  program(program const&) = delete;
  program& operator=(program const&) = delete;

  watchman& watch() { return watch_; }
  journal::memory_disk journal() const { return *things_.disk; }

  // The n-th of the others buys one seat.
  void buy(std::uint64_t n, std::uint32_t service) {
    auto const leg = leg_request{.departure = {service_id{service}, kToday + 1},
                                 .from = stop_index{0},
                                 .to = stop_index{1},
                                 .place_class = place_class_id{0},
                                 .seats = {}};
    ask(2 * n, hold_seats{.order = {7, n},
                          .account = account_id{100 + n},
                          .legs = {leg},
                          .passengers = {{passenger_id{100 + n}, document_hash{100 + n}, {}}}});
  }
  void pay(std::uint64_t n) { ask(2 * n + 1, pay_order{{7, n}, account_id{100 + n}}); }

  std::vector<letter_kind> written() {
    auto out = std::vector<letter_kind>{};
    for (auto const& each :
         box_.list(letter_state::waiting, std::numeric_limits<std::int64_t>::max(), 100)) {
      out.push_back(each.kind);
    }
    std::ranges::reverse(out);
    return out;
  }
  bool has_written(letter_kind kind) { return std::ranges::count(written(), kind) > 0; }

 private:
  void ask(std::uint64_t key, command_body what) {
    auto const told = submit(life_.sales, keyed(key, std::move(what))).get();
    EXPECT_TRUE(told) << row_of(told.error().code).wire_code;
  }

  durable_things things_;
  temporary_folder folder_;  // the order store can be made again from the journal, and is
  order_store orders_{folder_.path()};
  projector projected_{orders_};
  watch_records records_;
  outbound::test::patient_carrier nobody_answers_;
  outbound::outbox box_;
  live_catalog const catalog_{catalog_of(*things_.world)};
  order_letters letters_;
  life life_{things_};
  watchman watch_;
};

// False after ten seconds.
template <typename Predicate>
bool comes_true(Predicate holds) {
  auto const end = std::chrono::steady_clock::now() + seconds{10};
  while (!holds()) {
    if (std::chrono::steady_clock::now() > end) {
      return false;
    }
    std::this_thread::yield();
  }
  return true;
}

class letters_about_watch_orders : public testing::Test {
 protected:
  // Where a story begins.
  disks empty() { return {.journal = {}, .jobs = new_folder(), .letters = new_folder()}; }
  std::filesystem::path copy_of(std::filesystem::path const& folder) {
    auto const copy = new_folder();
    std::filesystem::copy(folder, copy, std::filesystem::copy_options::recursive);
    return copy;
  }

  // The job orders, and its owner is written to. Then all of it dies at each moment in between, and
  // is started again from what the disks said then.
  void dies_at_each_moment(disks const& on, program& first, letter_kind told) {
    ASSERT_TRUE(first.watch().add(kOwner, kJob, a_seat_on_g1()));
    auto const begun =
        disks{.journal = first.journal(), .jobs = copy_of(on.jobs), .letters = copy_of(on.letters)};
    first.watch().work();
    auto const asked = copy_of(on.jobs);  // the answer may be there, and was not looked at
    ASSERT_TRUE(comes_true([&] { return first.has_written(told); }));
    auto const ordered = first.journal();
    auto const written = copy_of(on.letters);
    first.watch().work();
    auto const noted = copy_of(on.jobs);

    comes_back("nothing was asked for", begun, told);
    comes_back("it was asked for, and not decided", {begun.journal, asked, begun.letters}, told);
    comes_back("the order is all there is", {ordered, asked, begun.letters}, told);
    comes_back("the job knows, its owner does not", {ordered, noted, begun.letters}, told);
    comes_back("the owner knows, the job does not", {ordered, asked, written}, told);
    comes_back("both know", {ordered, noted, written}, told);
  }

  std::shared_ptr<small_world const> const world_ = two_trains_of_tomorrow();

 private:
  std::filesystem::path new_folder() {
    auto const path = folder_.path() / std::to_string(++folders_);
    std::filesystem::create_directory(path);
    return path;
  }
  void comes_back(std::string const& when, disks const& left, letter_kind told) {
    SCOPED_TRACE(when);
    auto again = program{world_, {left.journal, copy_of(left.jobs), copy_of(left.letters)}};
    ASSERT_TRUE(comes_true([&] {
      again.watch().work();
      return again.has_written(told);
    }));
    // Letters are written in the order of the journal: what would come twice comes before this.
    again.buy(2, 1);
    again.pay(2);
    ASSERT_TRUE(comes_true([&] { return again.has_written(letter_kind::order_ticketed); }));
    EXPECT_EQ(again.written(), (std::vector{told, letter_kind::order_ticketed}));
  }

  temporary_folder folder_;
  int folders_ = 0;
};

TEST_F(letters_about_watch_orders, come_once_whenever_the_program_dies) {
  auto const on = empty();
  auto first = program{world_, on};
  dies_at_each_moment(on, first, letter_kind::seats_held);
}

TEST_F(letters_about_watch_orders, come_once_from_the_waitlist_too) {
  auto const on = empty();
  auto first = program{world_, on};
  first.buy(1, 0);  // the only seat
  dies_at_each_moment(on, first, letter_kind::waitlist_joined);
}

}  // namespace
}  // namespace chepiao::test
