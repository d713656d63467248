#pragma once

#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "cli/agent/terminal.h"
#include "test/cli/agent/small_agency.h"

namespace chepiao::test {

// Waiting moves the clock, and costs nothing. Over when all tasks are.
class quick_patience final : public wakeable_sleeper {
 public:
  quick_patience(host_desk& desk, small_agency& server) : desk_{desk}, server_{server} {}

  bool wait(milliseconds time) override {
    if (!std::exchange(is_news_, false)) {
      desk_.time.advance(time);
      desk_.sales->clock_moved();
    }
    server_.tick();
    return !is_over();
  }
  void wake() override { is_news_ = true; }
  bool is_over() const override {
    return is_over_at_once || server_.is_all_over() || desk_.time.now() > until;
  }

  bool is_over_at_once = false;
  instant until{};

 private:
  host_desk& desk_;
  small_agency& server_;
  bool is_news_ = false;
};

class clock_of_story final : public stopwatch {
 public:
  explicit clock_of_story(manual_clock const& time) : time_{time} {}
  milliseconds elapsed() const override { return time_.now().time_since_epoch(); }

 private:
  manual_clock const& time_;
};

// A terminal of BJP001 at a real host. Trains: G1 with four seats of second class, G103 with forty.
class terminal_story {
 public:
  terminal_story() { desk.pay_in(101, 10'000'000); }

  // Until all tasks are over, or for half an hour of the story.
  void run() {
    waiting.until = desk.time.now() + std::chrono::minutes{30};
    new_terminal()->run();
  }
  // The same, with as many terminals as die on the way.
  int run_to_the_end() {
    for (auto deaths = 0;; ++deaths) {
      try {
        run();
        return deaths;
      } catch (killed const&) {
        desk.time.advance(seconds{5});  // until it has started again
      }
    }
  }
  std::unique_ptr<agent::terminal> new_terminal() {
    return std::make_unique<agent::terminal>(agent::terminal_parts{
        .folder = folder.path(),
        .who = {.server = "https://agency.example",
                .id = "17",
                .secret = std::string{small_agency::kSecret}},
        .plays = agent::read_playbook(agent::own_playbook(), "playbook.toml"),
        .host = host,
        .faults = faults,
        .sends_pictures = sends_pictures,
        .version = "1.0.0",
        .calls = server,
        .waiting = waiting,
        .time = desk.time,
        .steady = steady,
        .files = files != nullptr ? *files : disk,
        .chance = desk.chance,
        .tell = [this](std::string_view line) { told += std::string{line} + "\n"; }});
  }

  // What somebody at the office sees.
  boost::json::object look(std::string const& command) {
    auto out = host::screen{};
    for (auto const& each : {std::string{"IG"}, std::string{"SI:BJP001"}, command}) {
      desk.desk->type({.at = {.user = host_desk::kWang, .terminal = "DESK"}, .text = each},
                      [&](host::screen s) { out = std::move(s); });
    }
    return out.code == "ok" ? boost::json::parse(out.data).as_object() : boost::json::object{};
  }
  // Bookings that were made for the task.
  std::size_t bookings_of(std::uint64_t task) {
    auto const found = look(fmt::format("RTR:CP/T-{}", task));
    return found.empty() ? 0 : found.at("found").as_array().size();
  }
  int seats_left(std::string const& train) {
    auto const shown = look("AV:" + train + "/25NOV");
    return static_cast<int>(
        shown.at("lines").at(0).at("classes").at(0).at("free").to_number<std::int64_t>());
  }
  std::string balance() {
    desk.desk->type({.at = {.user = host_desk::kWang, .terminal = "DESK"}, .text = "TOL"},
                    [&](host::screen s) { balance_ = std::move(s.text); });
    return balance_;
  }

  static boost::json::object journey(std::string const& train, std::string const& passport) {
    return {{"train", train},
            {"date", "2026-11-25"},
            {"from", "BJP"},
            {"to", "SHH"},
            {"class", "O"},
            {"contact", "13800000000"},
            {"passengers", {{{"name", "张三"}, {"idNo", passport}, {"idType", "PP"}}}}};
  }
  // To first class on G1, which costs more.
  static boost::json::object upgrade(boost::json::value const& pnr, std::string const& most) {
    return {{"pnr", pnr},  {"train", "G1"}, {"date", "2026-11-25"}, {"from", "BJP"},
            {"to", "SHH"}, {"class", "M"},  {"maxFare", most}};
  }
  // Books, and tells the PNR.
  std::string booked(std::string const& passport) {
    auto const task = server.publish("book_pnr", journey("G103", passport));
    run();
    auto const& t = server.tasks.at(task);
    EXPECT_EQ("DONE", t.status) << told;
    return t.status == "DONE" ? std::string{t.report.at("pnr").as_string()} : "";
  }

  host_desk desk;
  small_agency server{desk};
  quick_patience waiting{desk, server};
  clock_of_story steady{desk.time};
  temporary_folder folder;
  system_io disk;
  io* files = nullptr;
  agent::driver* host = nullptr;
  std::optional<agent::host_faults> faults = {};
  bool sends_pictures = false;
  std::string told;

 private:
  std::string balance_;
};

}  // namespace chepiao::test
