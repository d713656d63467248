#pragma once

#include <filesystem>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "agency/host/host.h"
#include "identity/accounts/identity.h"
#include "platform/base/check.h"
#include "platform/base/io.h"
#include "platform/journal/memory_log.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/pipeline/pipeline.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/projector.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/small_world.h"
#include "test/support/temporary_folder.h"
#include "test/support/world_catalog.h"

namespace chepiao::test {

// G1 Beijing - Nanjing - Shanghai at 08:00 with four seats of second class and two of first; G103
// the same way at 10:00 with forty, and room for people who stand; a yuan a kilometre, refunds for
// nothing but a fifth.
inline small_world agency_world() {
  auto world = small_world{};
  auto const stops = std::vector<std::string>{"BJP", "NJH", "SHH"};
  world.add({.number = "G1",
             .stops = stops,
             .classes = {{.code = "second", .seats = 4}, {.code = "first", .seats = 2}},
             .segment_m = 100'000});
  world.add({.number = "G103",
             .stops = stops,
             .classes = {{.code = "second", .seats = 40, .standing_percent = 10}},
             .departs_s = 10 * 3600,
             .segment_m = 100'000});
  world.rates["first"] = 160'000;
  world.limits.unpaid_orders_per_account_max = 100;
  world.limits.cancellations_per_day_max = 0;
  world.after_sale = rulebook::parse(R"([[set]]
id = 1
name = "a fifth"
valid_from = 2020-01-01
[set.refund]
rounding = { step = 1, mode = "half_up" }
tiers = [{ at_least = "0h", percent = 20 }]
[set.change]
times = "any"
rounding = { step = 1, mode = "half_up" }
boarding_station = "free"
destination = "free"
tiers = [{ percent = 0 }]
)",
                                     "rules.toml");
  auto const names =
      std::map<std::string, std::string>{{"BJP", "北京"}, {"NJH", "南京"}, {"SHH", "上海"}};
  for (auto& each : world.schedule.stations) {
    each.name = names.at(each.code);
  }
  world.finish();
  return world;
}

// Who works for which office: as the test says.
class few_offices final : public host::office_desk {
 public:
  std::vector<host::office> offices_of(account_id user) const override {
    auto out = std::vector<host::office>{};
    for (auto const& [who, office] : grants) {
      if (who == user) {
        out.push_back(office);
      }
    }
    return out;
  }
  std::optional<host::office> office_for(account_id user, agency::office_no number) const override {
    for (auto const& each : offices_of(user)) {
      if (each.number == number) {
        return each;
      }
    }
    return std::nullopt;
  }
  bool may_see(agency::office_no, agency::office_no) const override { return false; }
  bool is_terminal(account_id who) const override { return who == terminal; }

  std::vector<std::pair<account_id, host::office>> grants;
  account_id terminal{};
};

inline host::office office_called(std::string const& number, std::uint64_t account) {
  return {.number = agency::office_no::parse(number).value(),
          .account = account_id{account},
          .name = "EXAMPLE TRAVEL",
          .contact = "010-00000000"};
}

// Agencies at a real sale, on a clock that the test moves. Wang works for BJP001 and SHH002, Li for
// SHH002 only.
class host_desk {
 public:
  static constexpr auto kWang = account_id{11};
  static constexpr auto kLi = account_id{12};

  explicit host_desk(small_world given = agency_world()) : world{std::move(given)} {
    offices.grants = {{kWang, office_called("BJP001", 101)},
                      {kWang, office_called("SHH002", 102)},
                      {kLi, office_called("SHH002", 102)}};
    open();
  }
  ~host_desk() { close(); }
  host_desk(host_desk const&) = delete;
  host_desk& operator=(host_desk const&) = delete;

  // Everything ends, and starts again from what is on the disk.
  void restart() {
    close();
    open();
  }

  host::screen type(account_id user, std::string text, std::string key = {}) {
    auto shown = std::promise<host::screen>{};
    desk->type(
        {.at = {.user = user, .terminal = "T1"}, .text = std::move(text), .key = std::move(key)},
        [&](host::screen s) { shown.set_value(std::move(s)); });
    return shown.get_future().get();
  }

  void pay_in(std::uint64_t account, std::int64_t amount) {
    auto done = std::promise<bool>{};
    sales->submit_operation(
        change_balance{
            .account = account_id{account}, .amount = minor_units{amount}, .staff = account_id{1}},
        [&](result<void> r) { done.set_value(r.has_value()); });
    CHECK(done.get_future().get());
  }
  void advance(seconds by) {
    time.advance(by);
    sales->clock_moved();
  }
  std::uint64_t tickets_of_first_train() const {
    auto const* const counts = sales->seats().find({service_id{0}, kToday + 3});
    return counts == nullptr
               ? 0
               : 4U - counts->free(place_class_id{0}, stop_index{0}, stop_index{2}).value();
  }

  small_world world;
  manual_clock time;
  seeded_rng chance{5};
  few_offices offices;
  std::optional<live_catalog> catalog;
  std::unique_ptr<pipeline> sales;
  std::unique_ptr<host::sessions> desk;
  enum class pace { at_once, later, never } works = pace::at_once;
  std::vector<std::move_only_function<void()>>
      waiting;  // what is done later: when the test does it

  identity& accounts() const { return *people_; }
  std::filesystem::path const& folder() const { return folder_.path(); }

 private:
  void open() {
    auto light = identity_options{};
    light.argon2_memory_kib = 64;
    light.argon2_passes = 1;
    people_ = std::make_unique<identity>(folder_.path(), files_, time, chance, light);
    orders_ = std::make_unique<order_store>(folder_.path());
    projected_ = std::make_unique<projector>(*orders_);
    log_ = std::make_unique<journal::memory_log>(disk_);
    auto options = pipeline_options{};
    options.limits = world.limits;
    options.patience = std::chrono::hours{1};  // a slow machine turns nobody away
    sales = std::make_unique<pipeline>(
        pipeline::parts{.schedule = {std::shared_ptr<void>{}, &world.schedule},
                        .prices = {std::shared_ptr<void>{}, &world.prices},
                        .rules = {std::shared_ptr<void>{}, &*world.after_sale},
                        .log = *log_,
                        .time = time,
                        .files = files_,
                        .snapshot_folder = (folder_.path() / "snapshots").string()},
        options);
    sales->add_listener(*projected_, orders_->applied_seq());
    catalog.emplace(catalog_of(world));
    sales->use_catalog(catalog->current());
    sales->start();
    desk = std::make_unique<host::sessions>(
        host::parts{.data_folder = folder_.path(),
                    .catalog = *catalog,
                    .sales = *sales,
                    .people = *people_,
                    .offices = offices,
                    .time = time,
                    .chance = chance,
                    .past = [this] { return past(); },
                    .run = [this](auto work) { return take(std::move(work)); }});
  }
  void close() {
    desk.reset();
    sales->stop();
    projected_->stop();
    people_->stop();
    sales.reset();
    projected_.reset();
    orders_.reset();
    people_.reset();
    log_.reset();
  }
  bool take(std::move_only_function<void()> work) {
    if (works == pace::at_once) {
      work();
    } else if (works == pace::later) {
      waiting.push_back(std::move(work));
    }
    return works != pace::never;
  }
  order_store* past() {
    return projected_->wait_for(sales->figures().durable_seq, seconds{20}) ? orders_.get()
                                                                           : nullptr;
  }

  std::shared_ptr<journal::memory_disk> disk_ = std::make_shared<journal::memory_disk>();
  temporary_folder folder_;
  system_io files_;
  std::unique_ptr<identity> people_;
  std::unique_ptr<order_store> orders_;
  std::unique_ptr<projector> projected_;
  std::unique_ptr<journal::memory_log> log_;
};

}  // namespace chepiao::test
