#include "test/cli/agent/terminal_story.h"

// The machine of the terminal dies at every step, once before and once after the server heard of
// it, and whenever something is written to its disk. Whatever happens, each task ends, and is done
// exactly once.

namespace chepiao::test {
namespace {

namespace json = boost::json;

// Dies at the n-th thing that it does, calls and writes alike.
class death final : public io {
 public:
  enum class when : std::uint8_t { before, after };

  void come(int step, when how) {
    left_ = step;
    how_ = how;
  }
  bool has_come() const { return left_ <= 0; }

  small_agency::fate of_call() {
    auto const is_now = --left_ == 0;
    return {.arrives = !is_now || how_ == when::after, .kills = is_now};
  }

  std::optional<std::vector<std::byte>> read(std::filesystem::path const& path,
                                             std::uint64_t size_max) override {
    return disk_.read(path, size_max);
  }
  void write_atomic(std::filesystem::path const& path, std::span<std::byte const> bytes) override {
    die_around([&] { disk_.write_atomic(path, bytes); });
  }
  void remove(std::filesystem::path const& path) override {
    die_around([&] { disk_.remove(path); });
  }
  std::vector<std::string> list(std::filesystem::path const& path) override {
    return disk_.list(path);
  }
  void create_folders(std::filesystem::path const& path) override { disk_.create_folders(path); }

 private:
  template <typename Work>
  void die_around(Work work) {
    auto const is_now = --left_ == 0;
    if (is_now && how_ == when::before) throw killed{};
    work();
    if (is_now) throw killed{};
  }

  system_io disk_;
  int left_ = 0;
  when how_ = when::before;
};

class killed_at_each_step : public testing::Test {
 protected:
  killed_at_each_step() {
    story.files = &end;
    story.server.decide = [this](auto const&, auto const&) { return end.of_call(); };
  }

  // `prepare` makes what the task is about, `check` says whether it was done once.
  template <typename Prepare, typename Check>
  void tell(std::string const& type, Prepare prepare, Check check, int steps_least = 11) {
    auto steps = 0;
    for (auto const how : {death::when::before, death::when::after}) {
      for (auto step = 1;; ++step) {
        end.come(0, how);
        auto const params = prepare();
        auto const task = story.server.publish(type, params);
        end.come(step, how);
        auto const deaths = story.run_to_the_end();
        auto const& t = story.server.tasks.at(task);
        ASSERT_EQ("DONE", t.status) << type << " died at step " << step << "\n" << story.told;
        check(task, params);
        if (HasFailure()) {
          FAIL() << type << " died at step " << step << "\n" << story.told;
        }
        story.told.clear();
        if (deaths == 0) break;
        ++steps;
      }
    }
    EXPECT_GE(steps, steps_least);
  }
  std::string next_passport() { return fmt::format("E{}", 10'000'000 + ++people_); }

  terminal_story story;
  death end;

 private:
  int people_ = 0;
};

TEST_F(killed_at_each_step, booking_is_made_once) {
  tell(
      "book_pnr",
      [&] {
        EXPECT_EQ(40, story.seats_left("G103"));
        return terminal_story::journey("G103", next_passport());
      },
      [&](std::uint64_t task, json::object const&) {
        EXPECT_EQ(1, story.bookings_of(task));
        EXPECT_EQ(39, story.seats_left("G103"));
        auto const& pnr = story.server.tasks.at(task).report.at("pnr").as_string();
        story.look("XEPNR@" + std::string{pnr});
      });
}

TEST_F(killed_at_each_step, ticket_is_paid_once) {
  auto before = std::int64_t{0};
  auto const balance = [&] {
    auto const text = story.look("TOL").at("balance").as_string();
    return static_cast<std::int64_t>(std::stod(std::string{text}) * 100 + 0.5);
  };
  tell(
      "issue_ticket",
      [&] {
        auto const pnr = story.booked(next_passport());
        before = balance();
        return json::object{{"pnr", pnr}};
      },
      [&](std::uint64_t task, json::object const& params) {
        auto const& report = story.server.tasks.at(task).report;
        auto const fare = std::stod(std::string{report.at("fare").as_string()}) * 100;
        EXPECT_EQ(before - static_cast<std::int64_t>(fare + 0.5), balance());
        EXPECT_EQ(1, report.at("tickets").as_int64());
        story.look("TRFD:CN/" + std::string{params.at("pnr").as_string()} + "/D");
      });
}

TEST_F(killed_at_each_step, ticket_is_changed_once) {
  tell(
      "change_ticket",
      [&] {
        auto const pnr = story.booked(next_passport());
        story.look("RT" + pnr + "^ETDZ:1");
        return terminal_story::upgrade(json::value(pnr), "500.00");
      },
      [&](std::uint64_t, json::object const& params) {
        auto const pnr = std::string{params.at("pnr").as_string()};
        EXPECT_EQ(2, story.look("RT" + pnr).at("tickets").as_array().size());
        EXPECT_EQ(40, story.seats_left("G103"));
        story.look("TRFD:CN/" + pnr + "/D");
      });
}

TEST_F(killed_at_each_step, booking_is_cancelled) {
  tell(
      "cancel_pnr", [&] { return json::object{{"pnr", story.booked(next_passport())}}; },
      [&](std::uint64_t, json::object const&) { EXPECT_EQ(40, story.seats_left("G103")); });
}

TEST_F(killed_at_each_step, passenger_is_refunded_once) {
  tell(
      "cancel_passenger",
      [&] {
        auto const pnr = story.booked(next_passport());
        story.look("RT" + pnr + "^ETDZ:1");
        return json::object{{"pnr", pnr}, {"passengers", {{{"name", "张三"}}}}};
      },
      [&](std::uint64_t, json::object const&) { EXPECT_EQ(40, story.seats_left("G103")); });
}

TEST_F(killed_at_each_step, office_is_authorised) {
  tell(
      "authorize_pnr",
      [&] { return json::object{{"pnr", story.booked(next_passport())}, {"office", "SHH002"}}; },
      [&](std::uint64_t, json::object const& params) {
        auto const pnr = std::string{params.at("pnr").as_string()};
        story.desk.type(host_desk::kLi, "SI");
        EXPECT_EQ("ok", story.desk.type(host_desk::kLi, "RT" + pnr).code);
        story.look("XEPNR@" + pnr);
      });
}

// What only reads is done again, as often as it takes, and its answer is told once.
constexpr auto kStepsOfReads = 8;

TEST_F(killed_at_each_step, query_changes_nothing) {
  tell(
      "query_av",
      [] { return json::object{{"from", "BJP"}, {"to", "SHH"}, {"date", "2026-11-25"}}; },
      [&](std::uint64_t task, json::object const&) {
        auto const& report = story.server.tasks.at(task).report;
        EXPECT_EQ(2, report.at("result").at("lines").as_array().size());
        EXPECT_EQ(40, story.seats_left("G103"));
      },
      kStepsOfReads);
}

TEST_F(killed_at_each_step, booking_is_read) {
  auto const pnr = story.booked(next_passport());
  tell(
      "extract_pnr", [&] { return json::object{{"pnr", pnr}}; },
      [&](std::uint64_t task, json::object const&) {
        auto const& report = story.server.tasks.at(task).report;
        EXPECT_EQ("RESERVED", report.at("result").at("status").as_string());
        EXPECT_EQ(39, story.seats_left("G103"));
      },
      kStepsOfReads);
}

TEST_F(killed_at_each_step, ticket_numbers_are_read) {
  auto const pnr = story.booked(next_passport());
  story.look("RT" + pnr + "^ETDZ:1");
  auto const issued = story.look("DETR:CN/" + pnr);
  tell(
      "extract_ticket_no", [&] { return json::object{{"pnr", pnr}}; },
      [&](std::uint64_t task, json::object const&) {
        auto const& report = story.server.tasks.at(task).report;
        EXPECT_EQ(issued.at("tickets").at(0).at("number"),
                  report.at("result").at("tickets").at(0).at("number"));
      },
      kStepsOfReads);
}

}  // namespace
}  // namespace chepiao::test
