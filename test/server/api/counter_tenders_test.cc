#include <chrono>
#include <fstream>
#include <string>

#include <gtest/gtest.h>

#include "test/agency/reports/readers.h"
#include "test/server/api/booking_shop.h"

// Tenders, voids, goodwill and nameless tickets at the counter. A ride costs 1,000.

namespace chepiao::test::counter_tenders_tests {
namespace {

class counter_tenders : public booking_shop {
 protected:
  explicit counter_tenders(sale_limits::name_rule names = sale_limits::name_rule::required)
      : booking_shop{with_names(names), network()} {}

  static sale_limits with_names(sale_limits::name_rule names) {
    auto out = shop::generous();
    out.counter_names = names;
    return out;
  }
  static list shares(object const& amounts) {
    auto out = list{};
    for (auto const& each : amounts) {
      out.push_back(object{{"code", each.key()}, {"amount", each.value()}});
    }
    return out;
  }
  static object payment(object const& amounts) {
    return {{"method", "counter"}, {"tenders", shares(amounts)}};
  }
  static std::string path_of(value const& order) { return "counter/" + order_path(order); }

  value counter(std::string const& path, object const& body = {}) {
    return accepted(send("POST", "admin/" + path, body, clerk));
  }
  std::string refusal(std::string const& path, object const& body, std::string const& token) {
    return text_at(send("POST", "admin/" + path, body, token), "/code");
  }
  value look(std::string const& path) { return accepted(send("GET", "admin/" + path, {}, staff)); }
  http_response accept(std::vector<object> const& tenders) {
    return send("PUT", "admin/counter/tenders", {{"tenders", list_of(tenders)}}, staff);
  }
  value sell(object const& amounts) {
    return counter(order_path(counter("counter/orders", purchase({ride("G1")}))) + "/payments",
                   payment(amounts));
  }
  std::string printed(std::string const& path) {
    auto const folder = temporary_folder{};
    std::ofstream{folder.path() / "a.pdf", std::ios::binary}
        << send("GET", "admin/" + path + "?lang=en", {}, staff).body;
    auto out = std::string{};
    for (auto const& page : sheets::test::pdf_pages(folder.path() / "a.pdf")) {
      out += page;
    }
    return out;
  }

  std::string clerk = world.hire("clerk", {.username = {}, .role = "clerk"});
  std::string shift = "shifts/" + at(counter("shifts", {{"opening_float", 0}}), "/shift_id");
};

TEST_F(counter_tenders, refuses_bad_lists_and_payments) {
  EXPECT_EQ(each_of(look("counter/tenders"), "/tenders", "/name_en"), "Cash Card");
  for (auto const& bad :
       {object{{"code", "cash"}, {"name", "Coins"}}, object{{"code", "A b"}, {"name", "A"}},
        object{{"code", "a"}, {"name", " "}}, object{{"code", "a"}, {"name", "Cash"}}}) {
    EXPECT_EQ(text_at(accept({bad}), "/code"), "invalid_field") << bad;
  }
  auto const path = order_path(counter("counter/orders", purchase({ride("G1")}))) + "/payments";
  EXPECT_EQ(refusal(path, payment({{"card", 999}}), clerk), "tenders_mismatch");
  EXPECT_EQ(each_of(accepted(accept({})), "/tenders", "/code"), "cash");
  EXPECT_EQ(refusal(path, payment({{"card", 1000}}), clerk), "unknown_tender");
}

TEST_F(counter_tenders, reconciles_each_tender_even_one_that_was_removed) {
  accepted(accept({object{{"code", "card"}}, object{{"code", "cheque"}, {"name", "<Cheque>"}}}));
  auto const sold = sell({{"card", 600}, {"cash", 100}, {"cheque", 300}});
  sell({{"cash", 1000}});
  accepted(accept({}));
  auto const receipt = printed(path_of(sold) + "/tickets.pdf");
  EXPECT_TRUE(receipt.contains("Paid by card") && receipt.contains("Paid: <Cheque>")) << receipt;
  EXPECT_EQ(at(accepted(send("GET", "admin/" + shift, {}, clerk)), "/tenders/0/expected"), "null");

  counter(shift + "/close",
          {{"counted", 1100}, {"tenders", shares({{"card", 600}, {"cheque", 250}})}});
  auto const closed = look(shift);
  expect_schema(closed, "Shift");
  EXPECT_EQ(at(closed, "/difference/amount"), "0");
  EXPECT_EQ(each_of(closed, "/tenders", "/difference/amount"), "0 -50");
  EXPECT_EQ(each_of(look(shift + "/movements"), "/movements", "/amount/amount"), "1000 100");
  EXPECT_TRUE(printed(shift + "/report.pdf").contains("<Cheque>"));

  world.advance(std::chrono::hours{24});
  staff = world.sign_in("staff");
  cancel("G41");  // any command closes the day first
  auto const day = look("cash-reconciliation").at("days").at(0);
  EXPECT_EQ(at(day, "/closed"), "true");
  EXPECT_EQ(at(day, "/ledger/amount"), "1100");
  EXPECT_EQ(at(day, "/shortage/amount"), "0");
  EXPECT_EQ(each_of(day, "/tenders", "/in_shifts/amount"), "600 300");
  EXPECT_EQ(at(day, "/tenders/1/differences/0/difference/amount"), "-50");
  auto const report = look("reports/tenders");
  expect_schema(report, "Report");
  EXPECT_EQ(each_of(report, "/rows", "/tender/name_en"), "Cash Card <Cheque>");
  EXPECT_EQ(each_of(report, "/rows", "/takings/amount"), "1100 600 300");
  EXPECT_EQ(each_of(look("reports/sales?by=method"), "/rows", "/method/code"),
            "counter counter_tenders");
}

TEST_F(counter_tenders, refunds_each_tender_after_a_change_and_a_cancellation) {
  auto const sold = sell({{"card", 700}, {"cash", 300}});
  auto const changed = counter(booking_path(sold) + "/changes",
                               change_of(tickets_of(sold), {ride("G2", 1, "first")}))
                           .at("order");
  ASSERT_EQ(at(changed, "/due/amount"), "600");
  counter(order_path(changed) + "/payments", payment({{"card", 600}}));
  cancel("G2");

  auto const cash = counter(path_of(sold) + "/payouts");
  EXPECT_EQ(at(cash, "/cash_paid_out/amount"), "300");
  EXPECT_EQ(at(cash, "/tenders_due/0/amount/amount"), "1300") << "the caller knows only cash";
  EXPECT_EQ(at(look("payouts"), "/payouts/0/tender/code"), "card");
  auto const rest = counter(path_of(sold) + "/payouts?tenders=all");
  EXPECT_EQ(at(rest, "/cash_paid_out/amount"), "0");
  EXPECT_EQ(at(rest, "/tenders_paid_out/0/amount/amount"), "1300");
  EXPECT_EQ(at(look(shift), "/tenders/0/expected/amount"), "0");
}

TEST_F(counter_tenders, voids_a_sale_once_and_answers_a_late_repeat) {
  auto const sold = sell({{"card", 700}, {"cash", 300}});
  for (auto i = 0; i < 2; ++i) {
    auto const done = accepted(
        world.connect().post("/api/v1/admin/" + path_of(sold) + "/void", "{}", as(clerk, "void")));
    EXPECT_EQ(at(done, "/order/status"), "REFUNDED");
    EXPECT_EQ(at(done, "/cash_paid_out/amount"), "300");
    EXPECT_EQ(at(done, "/tenders_paid_out/0/amount/amount"), "700");
    world.advance(std::chrono::minutes{16});
  }
  EXPECT_EQ(at(look(shift), "/voids"), "1");
  EXPECT_EQ(each_of(look(shift + "/movements?tenders=all"), "/movements", "/kind"),
            "void void payment payment");
  EXPECT_EQ(each_of(look(order_path(sold) + "/timeline"), "/entries", "/kind"),
            "held paid voided payout payout");
  EXPECT_EQ(at(look("reports/tenders"), "/totals/voided/amount"), "1000");
  EXPECT_EQ(at(look("reports/refunds?by=cause"), "/rows/0/cause/code"), "voided");
  EXPECT_TRUE(printed(path_of(sold) + "/tickets.pdf").contains("This sale was voided"));
}

TEST_F(counter_tenders, voids_only_own_recent_sales_of_the_open_shift) {
  auto const old = path_of(sell({{"cash", 1000}})) + "/void";
  staff_post("shifts", {{"opening_float", 0}});
  EXPECT_EQ(refusal(old, {}, staff), "not_own_sale");
  EXPECT_EQ(refusal(path_of(buy({ride("G1")})) + "/void", {}, clerk), "not_own_sale");
  world.advance(std::chrono::minutes{15});
  EXPECT_EQ(refusal(old, {}, clerk), "void_too_late");

  auto const recent = path_of(sell({{"cash", 1000}})) + "/void";
  counter(shift + "/close", {{"counted", 2000}});
  EXPECT_EQ(refusal(recent, {}, clerk), "not_own_sale");
  counter("shifts", {{"opening_float", 0}});
  EXPECT_EQ(refusal(recent, {}, clerk), "not_own_sale");
}

TEST_F(counter_tenders, gives_a_fee_back_to_its_tender_with_a_reason) {
  auto const sold = sell({{"card", 1000}});
  auto const path = path_of(sold) + "/fee-returns";
  counter(path_of(sold) + "/refunds?tenders=all");
  EXPECT_EQ(at(look(path_of(sold) + "/cash?scope=booking"), "/returnable_fees/0/amount/amount"),
            "200");
  EXPECT_EQ(refusal(path, {{"reason", "whim"}}, staff), "invalid_field");
  EXPECT_EQ(refusal(path, {{"reason", "other"}, {"amount", 201}}, staff), "fee_not_returnable");
  auto const done = staff_post(path, {{"reason", "strike"}});
  EXPECT_EQ(at(done, "/order/refunded/amount"), "1000");
  EXPECT_EQ(at(done, "/tenders_due/0/amount/amount"), "200");
  EXPECT_EQ(refusal(path, {{"reason", "strike"}}, staff), "fee_not_returnable");
  EXPECT_EQ(at(look("reports/revenue"), "/totals/income/amount"), "0");
  auto const last = look(order_path(sold) + "/timeline").at("entries").as_array().back();
  EXPECT_EQ(at(last, "/kind") + " " + at(last, "/reason"), "fee_returned strike");
}

TEST_F(counter_tenders, needs_a_name_by_default_and_takes_a_national_id) {
  auto sale = purchase({ride("G1")});
  sale["passengers"].at(0) = object{{"name", ""}};
  EXPECT_EQ(refusal("counter/orders", sale, clerk), "invalid_field");
  sale["passengers"].at(0) = object{{"name", "Erika Mustermann"},
                                    {"document_type", "national_id"},
                                    {"document_number", "L01X00T47"}};
  EXPECT_EQ(at(counter("counter/orders", sale), "/tickets/0/passenger/document_type"),
            "national_id");
}

class nameless_sales : public counter_tenders {
 protected:
  nameless_sales() : counter_tenders{sale_limits::name_rule::optional} {}
};

TEST_F(nameless_sales, are_different_people_who_can_print_and_change) {
  auto sale = purchase({ride("G1"), ride("G32")});
  sale["passengers"] = list_of({object{}, object{{"name", " "}}});
  EXPECT_EQ(refusal_of("POST", "orders", sale), "invalid_field") << "the shop needs names";
  counter("counter/orders", sale);
  auto const sold =
      counter(order_path(counter("counter/orders", sale)) + "/payments", payment({{"card", 4000}}));
  expect_schema(sold, "Order");
  EXPECT_EQ(at(sold, "/tickets/0/passenger/name"), "");
  EXPECT_TRUE(printed(path_of(sold) + "/tickets.pdf").contains(at(sold, "/tickets/3/ticket_id")));
  auto const chart = look("departures/" + at(ride("G1"), "/departure_id") + "/chart");
  EXPECT_EQ(chart.at("tickets").as_array().size(), 4U);
  auto const changed = counter(booking_path(sold) + "/changes",
                               change_of(tickets_of(sold, "G32"), {ride("G32", 2)}));
  EXPECT_EQ(each_of(changed, "/order/tickets", "/service"), "G32 G32");

  sale["passengers"].at(0) = object{{"type", "student"}};
  EXPECT_EQ(refusal("counter/orders", sale, clerk), "document_required");
}

}  // namespace
}  // namespace chepiao::test::counter_tenders_tests
