#include <chrono>
#include <cstdio>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "test/retail/payment/money_play.h"

// So many payments with the real engine and cashier, against emulated providers, with everything
// that can go wrong: each ends as a ticket or with its buyer, exactly once. ./dev sim-money

int main(int argc, char** argv) {
  auto wish = chepiao::test::money_wish{.payments = 1'000'000};
  auto app = CLI::App{"payments by the million"};
  app.add_option("--payments", wish.payments)->capture_default_str();
  app.add_option("--seed", wish.seed)->capture_default_str();
  CLI11_PARSE(app, argc, argv);
  wish.progress = [](std::uint64_t done) { fmt::print(stderr, "\r{} payments", done); };
  auto const begun = std::chrono::steady_clock::now();
  auto const r = chepiao::test::play_money(wish);
  auto const took = std::chrono::duration<double>(std::chrono::steady_clock::now() - begun).count();
  fmt::print(
      "\n{} payments begun, {} paid, {} tickets ({} bought again, late), {} sent back, {} orders "
      "refunded\n{} crashes that lost {} records; {} notices, {} forged ones, {} of them taken\n",
      r.begun, r.paid, r.tickets, r.bought_again, r.returned, r.refunded, r.crashes, r.records_lost,
      r.notices, r.forgeries, r.forgeries_taken);
  for (auto const& one : r.unsettled) {
    fmt::print("WRONG: {}\n", one);
  }
  fmt::print("{} did not end as they must; {:.0f} s\n", r.unsettled.size(), took);
  return r.unsettled.empty() && r.forgeries_taken == 0 ? 0 : 1;
}
