#include <exception>
#include <filesystem>

#include <fmt/format.h>
#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>
#include <CLI/CLI.hpp>

#include "bench/admission.h"
#include "bench/fill.h"
#include "bench/inventory.h"
#include "bench/journeys.h"
#include "bench/memory.h"
#include "bench/people.h"
#include "bench/pipeline.h"
#include "bench/replay.h"
#include "bench/sale_start.h"
#include "bench/seats.h"

namespace chepiao::bench {
namespace {

struct wishes {
  std::filesystem::path data;
  std::uint64_t events = 1'000'000;
  int days = 0;
  std::size_t tickets_per_departure = 300;
  journeys_run journeys;
  pipeline_run pipeline;
  seats_run seats;
  admission_run admission;
  sale_start_run sale_start;
  people_run people;
  bool json = false;
};

int show(figures const& seen, wishes const& w) {
  w.json ? print_json(seen) : print(seen);
  return 0;
}

int run(int argc, char** argv) {
  auto app = CLI::App{"chepiao's own speed, in process", "chepiao_bench"};
  auto w = wishes{};
  auto const sub = [&](char const* name, char const* what) -> CLI::App& {
    auto& command = *app.add_subcommand(name, what);
    command.add_flag("--json", w.json, "one JSON object");
    return command;
  };
  auto const on_data = [&](char const* name, char const* what) -> CLI::App& {
    auto& command = sub(name, what);
    command.add_option("--data", w.data)->required();
    return command;
  };
  auto& filling =
      *app.add_subcommand("fill", "sell until the journal of a data folder holds that many events");
  filling.add_option("--data", w.data)->required();
  filling.add_option("--events", w.events)->capture_default_str();
  filling.add_option("--days", w.days, "sell as many on each of these days, up to today");
  auto& flow = on_data("pipeline", "durable commands a second: holds, then their payments");
  flow.add_option("--commands", w.pipeline.commands, "of each")->capture_default_str();
  flow.add_option("--in-flight", w.pipeline.in_flight)->capture_default_str();
  auto const& replaying = on_data("replay", "start-up from the journal, and from a snapshot");
  auto& weighing = on_data("memory", "bytes for each opened departure and each ticket");
  weighing.add_option("--tickets", w.tickets_per_departure, "of each departure")
      ->capture_default_str();
  auto& seating = sub("seats", "how full trains get, by the way a seat is chosen");
  seating.add_option("--rounds", w.seats.rounds)->capture_default_str();
  seating.add_option("--cancelled", w.seats.cancelled)->capture_default_str();
  seating.add_option("--demand", w.seats.demand)->capture_default_str();
  auto& admitting = sub("admission", "what is sold, by the way requests are admitted");
  admitting.add_option("--days", w.admission.days, "of each demand")->capture_default_str();
  admitting.add_option("--demands", w.admission.demands, "of all seat-segments")
      ->capture_default_str();
  auto& travelling = on_data("journeys", "journeys with changes, in milliseconds");
  travelling.add_option("--questions", w.journeys.questions, "of each kind")->capture_default_str();
  travelling.add_option("--changes", w.journeys.changes)->capture_default_str();
  auto& starting = sub("sale-start", "who gets the seats when programs come, too");
  starting.add_option("--people", w.sale_start.people)->capture_default_str();
  starting.add_option("--seats", w.sale_start.seats)->capture_default_str();
  starting.add_option("--old-accounts", w.sale_start.old_accounts, "of programs")
      ->capture_default_str();
  starting.add_option("--new-accounts", w.sale_start.new_accounts, "of programs")
      ->capture_default_str();
  starting
      .add_option("--requests", w.sale_start.requests_per_person, "of programs, for each person")
      ->capture_default_str();
  starting.add_option("--per-minute", w.sale_start.per_minute, "let in")->capture_default_str();
  starting.add_option("--seed", w.sale_start.seed)->capture_default_str();
  auto& peopling =
      on_data("people", "accounts for drills, each signed in, in a folder without a server");
  peopling.add_option("--old", w.people.old, "accounts")->capture_default_str();
  peopling.add_option("--new", w.people.fresh, "accounts, of today")->capture_default_str();
  peopling.add_option("--tokens", w.people.tokens, "where their sessions go, one a line")
      ->required();
  auto const& counting = *app.add_subcommand("inventory", "one departure's seats, in nanoseconds");
  app.require_subcommand(0, 1);
  CLI11_PARSE(app, argc, argv);
  if (filling.parsed()) {
    return w.days > 0 ? fill_days(w.data, w.events, w.days) : fill(w.data, w.events);
  }
  if (starting.parsed()) {
    return show(sale_start(w.sale_start), w);
  }
  if (peopling.parsed()) {
    return make_people(w.data, w.people);
  }
  if (flow.parsed()) {
    return show(pipeline(w.data, w.pipeline), w);
  }
  if (replaying.parsed()) {
    return show(replay(w.data), w);
  }
  if (weighing.parsed()) {
    return show(memory(w.data, w.tickets_per_departure), w);
  }
  if (seating.parsed()) {
    return show(seats(w.seats), w);
  }
  if (admitting.parsed()) {
    return show(admission(w.admission), w);
  }
  if (travelling.parsed()) {
    return show(planned_journeys(w.data, w.journeys), w);
  }
  if (counting.parsed()) {
    inventory();
    return 0;
  }
  fmt::print("{}", app.help());
  return 0;
}

}  // namespace
}  // namespace chepiao::bench

int main(int argc, char** argv) {
  try {
    // Standard output is for the figures, which programs read.
    spdlog::set_default_logger(spdlog::stderr_logger_mt("bench"));
    return chepiao::bench::run(argc, argv);
  } catch (std::exception const& e) {
    fmt::print(stderr, "chepiao_bench: {}\n", e.what());
    return 1;
  }
}
