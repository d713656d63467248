#include <chrono>
#include <fstream>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "back_office/counter/cash_shifts.h"
#include "platform/base/await_result.h"
#include "sales/offer/earlier_tax.h"
#include "server/v1/credit_note_job.h"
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
  // Sets `voucher`, which pays 400.
  value sell_with_voucher(object const& amounts, int party = 1) {
    voucher = at(staff_post("vouchers", {{"amount", 400}, {"reason", "Delay"}}), "/code");
    auto const held = counter("counter/orders", purchase({ride("G1")}, party));
    counter(path_of(held) + "/vouchers", {{"code", voucher}});
    return counter(order_path(held) + "/payments", payment(amounts));
  }
  static std::string split_in(value const& in) {
    auto parts = std::set<std::string>{};
    for (auto const& each : in.at("refunded_to").as_array()) {
      auto const is_tender = at(each, "/method") == "counter";
      parts.insert(at(each, is_tender ? "/tender/code" : "/method") + "=" +
                   at(each, "/amount/amount"));
    }
    return fmt::to_string(fmt::join(parts, " "));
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

  std::string voucher;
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

TEST_F(counter_tenders, prints_a_corrected_tender_as_if_it_had_been_recorded_so) {
  auto const sold = sell({{"cash", 1000}});
  staff_post(path_of(sold) + "/tender-corrections",
             {{"from", "cash"}, {"to", "card"}, {"reason", "Slip found"}});
  auto const receipt = printed(path_of(sold) + "/tickets.pdf");
  EXPECT_TRUE(receipt.contains("Paid by card") && !receipt.contains("cash")) << receipt;
  EXPECT_TRUE(printed(shift + "/report.pdf").contains("Tender correction"));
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

TEST_F(counter_tenders, gives_no_credit_for_the_operators_own_tender_even_after_a_change) {
  accepted(accept({object{{"code", "card"}}, object{{"code", "warrant"}, {"name", "Warrant"}}}));
  auto const held = post("orders", purchase({ride("G1")}));
  counter(order_path(held) + "/payments", payment({{"warrant", 1000}}));
  auto const credit = object{{"as_credit", true}};
  EXPECT_EQ(refusal_of("POST", order_path(held) + "/refund-quotes", credit),
            "credit_not_available");
  auto const changed = change(held, change_of(tickets_of(held), {ride("G2")}));
  EXPECT_EQ(refusal_of("POST", order_path(changed) + "/refunds", credit), "credit_not_available");
  EXPECT_EQ(refusal(path_of(changed) + "/refunds", credit, clerk), "credit_not_available");
  EXPECT_EQ(at(get(booking_path(held)), "/money/no_credit"), "true");
  EXPECT_EQ(at(counter(path_of(sell({{"card", 1000}})) + "/refunds", credit),
               "/order/refunded_as_credit/amount"),
            "800");
}

TEST_F(counter_tenders, quotes_and_shows_the_split_that_the_engine_pays) {
  for (auto const is_changed : {false, true}) {
    auto sold = sell_with_voucher({{"card", 300}, {"cash", 300}});
    if (is_changed) {
      sold =
          value(counter(booking_path(sold) + "/changes", change_of(tickets_of(sold), {ride("G2")}))
                    .at("order"));
    }
    auto const* const split = "card=300 cash=300 voucher=200";
    EXPECT_EQ(split_in(counter(path_of(sold) + "/refund-quotes")), split);
    auto const done = counter(path_of(sold) + "/refunds");
    EXPECT_EQ(at(done, "/cash_paid_out/amount"), "300");
    EXPECT_EQ(at(done, "/tenders_due/0/amount/amount"), "300");
    auto const booking = look(booking_path(sold));
    expect_schema(booking, "Booking");
    EXPECT_EQ(split_in(booking.at("money")), split);
    EXPECT_EQ(at(booking, "/money/due_at_counter"), at(done, "/tenders_due/0/amount"));
    counter(path_of(sold) + "/payouts?tenders=all");
    EXPECT_EQ(at(look(booking_path(sold)), "/money/due_at_counter/amount"), "0");
  }
}

TEST_F(counter_tenders, shows_its_buyer_the_voucher_that_got_a_refund) {
  voucher = at(staff_post("vouchers", {{"amount", 400}, {"reason", "Delay"}}), "/code");
  auto const held = post("orders", purchase({ride("G1")}));
  post(order_path(held) + "/vouchers", {{"code", voucher}});
  pay(held);
  auto const path = order_path(held) + "/voucher?refunded_to=";
  EXPECT_EQ(refusal_of("GET", path + "0"), "unknown_voucher");
  post(order_path(held) + "/refunds", {});
  EXPECT_EQ(at(get(booking_path(held)), "/money/refunded_to/0/voucher"), voucher.substr(0, 4));
  EXPECT_EQ(at(get(path + "0"), "/code"), voucher);
  EXPECT_EQ(refusal_of("GET", path + "1"), "unknown_voucher");
  EXPECT_EQ(text_at(send("GET", path + "0", {}, clerk), "/code"), "unknown_order");
}

TEST_F(counter_tenders, hides_a_refunded_voucher_that_holds_other_money_too) {
  voucher = at(staff_post("vouchers", {{"amount", 1001}, {"reason", "Delay"}}), "/code");
  auto const held = post("orders", purchase({ride("G1")}));
  post(order_path(held) + "/vouchers", {{"code", voucher}});
  post(order_path(held) + "/refunds", {});
  EXPECT_EQ(split_in(get(booking_path(held)).at("money")), "voucher=800");
  EXPECT_EQ(refusal_of("GET", order_path(held) + "/voucher?refunded_to=0"), "unknown_voucher");
}

TEST_F(counter_tenders, hides_a_refunded_voucher_that_staff_took) {
  voucher = at(staff_post("vouchers", {{"amount", 1000}, {"reason", "Delay"}}), "/code");
  auto const held = post("orders", purchase({ride("G1")}));
  counter(path_of(held) + "/vouchers", {{"code", voucher}});
  post(order_path(held) + "/refunds", {});
  EXPECT_EQ(split_in(get(booking_path(held)).at("money")), "voucher=800");
  EXPECT_EQ(refusal_of("GET", order_path(held) + "/voucher?refunded_to=0"), "unknown_voucher");
}

TEST_F(counter_tenders, prints_a_receipt_that_adds_up) {
  auto const receipt = printed(path_of(sell_with_voucher({{"cash", 1600}}, 2)) + "/tickets.pdf");
  for (auto const* const text :
       {"16.00", "Paid by voucher", "4.00", "Total", "20.00", "9.0 % VAT", "1.65"}) {
    EXPECT_TRUE(receipt.contains(text)) << text << receipt;
  }
}

TEST_F(counter_tenders, names_the_booking_of_a_change_and_reports_a_manual_refund_apart) {
  auto const sold = sell({{"cash", 1000}});
  auto const changed = counter(booking_path(sold) + "/changes",
                               change_of(tickets_of(sold), {ride("G2", 1, "first")}))
                           .at("order");
  counter(order_path(changed) + "/payments", payment({{"card", 600}}));
  EXPECT_EQ(at(look(shift + "/movements?tenders=all"), "/movements/0/booking_reference"),
            at(sold, "/reference"));
  cancel("G2");
  counter(path_of(sold) + "/payouts");
  auto const due = look("payouts").at("payouts").at(0);
  EXPECT_EQ(at(due, "/booking_reference"), at(sold, "/reference"));
  ASSERT_LT(send("POST", "admin/payouts/" + at(due, "/payout_id") + "/settle",
                 {{"reference", "Transfer 7"}}, staff)
                .status,
            300);
  auto const report = look("reports/tenders");
  EXPECT_EQ(each_of(report, "/rows", "/tender/code"), "cash card manual-refunds");
  EXPECT_EQ(each_of(report, "/rows", "/paid_out/amount"), "1000 0 600");
}

TEST_F(counter_tenders, expects_the_cash_that_was_put_in_and_taken_out) {
  auto const path = shift + "/transfers";
  auto const put_in = [&](int amount) {
    return world.connect().post("/api/v1/admin/" + path,
                                serialize(object{{"direction", "in"}, {"amount", amount}}),
                                as(clerk, "once"));
  };
  accepted(put_in(500));
  accepted(put_in(500));
  EXPECT_EQ(text_at(put_in(600), "/code"), "idempotency_key_reused");
  auto const out = object{{"direction", "out"}, {"amount", 1}};
  EXPECT_EQ(refusal(path, out, staff), "unknown_shift");
  for (auto i = std::size_t{1}; i < cash_shift::kTransfersMax; ++i) {
    counter(path, out);
  }
  EXPECT_EQ(refusal(path, out, clerk), "too_many_transfers");
  sell({{"cash", 1000}});
  EXPECT_EQ(at(counter(shift + "/close", {{"counted", 1401}}), "/difference/amount"), "0");
  EXPECT_EQ(refusal(path, out, clerk), "shift_closed");
  EXPECT_EQ(at(look("cash-reconciliation"), "/days/0/differences"), "[]");
  EXPECT_EQ(at(look("reports/tenders"), "/totals/takings/amount"), "1000");
  EXPECT_TRUE(printed(shift + "/report.pdf").contains("Cash put in"));
}

TEST_F(counter_tenders, invoices_a_walk_in_and_credits_each_refund_unasked) {
  auto const sold = sell_with_voucher({{"cash", 1600}}, 2);
  auto const path = booking_path(sold) + "/invoices";
  accepted(send("PUT", "admin/" + path, {{"name", "Quill Ltd"}, {"language", "en"}}, clerk));
  for (auto const& ticket : tickets_of(sold)) {
    counter(path_of(sold) + "/refunds", {{"ticket_ids", list(1, ticket)}});
    auto& server = world.backend();
    api::v1::issue_credit_notes({server.accounts.service.invoices(), invoice_terms{},
                                 trains.schedule, earlier_tax{}, world.time.now()},
                                *server.read_model.orders, {});
  }
  auto const page = look("invoices?limit=2");
  expect_schema(page, "IssuedInvoices");
  EXPECT_EQ(each_of(page, "/invoices", "/total/amount"), "800 800");
  EXPECT_EQ(each_of(look("invoices?cursor=" + at(page, "/next_cursor")), "/invoices", "/kind"),
            "invoice");
  auto const text = printed(path + ".pdf");
  EXPECT_TRUE(text.contains("Refund: G1 Aton - Bton") && text.contains("-8.00")) << text;
  EXPECT_FALSE(text.contains(';')) << "each note names only its own ticket";
  EXPECT_FALSE(serialize(look("logbook")).contains("Quill"));
}

TEST_F(counter_tenders, credits_older_invoices_after_one_that_fails) {
  auto const sold = sell({{"cash", 1000}});
  accepted(send("PUT", "admin/" + booking_path(sold) + "/invoices",
                {{"name", "Quill Ltd"}, {"language", "en"}}, clerk));
  counter(path_of(sold) + "/refunds");
  auto& store = *world.backend().read_model.orders;
  auto& invoices = world.backend().accounts.service.invoices();
  auto const order = store.find(parse_order_id(at(sold, "/order_id")).value()).value();
  ASSERT_TRUE(await_result<std::vector<kept_invoice>>([&](auto done) {
    invoices.keep(
        {.order = {0, 1}, .account = order.account, .year = 2026, .contents = {"unreadable"}},
        std::move(done));
  }));
  EXPECT_THROW(
      api::v1::issue_credit_notes(
          {invoices, invoice_terms{}, trains.schedule, earlier_tax{}, world.time.now()}, store, {}),
      std::runtime_error);
  EXPECT_EQ(invoices.of(order.order).size(), 2U);
}

TEST_F(counter_tenders, erases_nobody_who_is_owed_money) {
  auto const held = post("orders", purchase({ride("G1")}));
  counter(order_path(held) + "/payments", payment({{"cash", 1000}}));
  cancel("G1");
  auto const path = "admin/customers/" + at(staff_post("customer-searches", {{"q", "buyer"}}),
                                            "/customers/0/account_id");
  EXPECT_EQ(text_at(world.connect().request("DELETE", "/api/v1/" + path, "", as(staff)), "/code"),
            "refund_not_collected");
  counter(path_of(held) + "/payouts");
  EXPECT_LT(world.connect().request("DELETE", "/api/v1/" + path, "", as(staff)).status, 300);
}

TEST_F(counter_tenders, gives_the_fees_of_an_ended_booking_back_once_as_vouchers) {
  auto const sold = sell({{"cash", 1000}});
  counter(path_of(sold) + "/refunds");
  auto const other = sell({{"cash", 1000}});
  counter(path_of(other) + "/refunds");
  auto const worth = [&](int amount) {
    return object{{"amount", amount}, {"reason", "Ill"}, {"fees_of", sold.at("reference")}};
  };
  EXPECT_EQ(refusal("vouchers", worth(1), staff), "voucher_exceeds_fees")
      << "it can go back as cash";
  for (auto day = 0; day < 5; ++day) {  // an order leaves the engine in several steps
    world.advance(std::chrono::hours{24});
    staff = world.sign_in("staff");
    look(order_path(sold));
  }
  EXPECT_EQ(refusal("vouchers", worth(201), staff), "voucher_exceeds_fees");
  for (auto i = 0; i < 2; ++i) {
    accepted(
        world.connect().post("/api/v1/admin/vouchers", serialize(worth(150)), as(staff, "once")));
  }
  EXPECT_EQ(at(look(path_of(sold) + "/cash"), "/fees_for_voucher/amount"), "50");
  EXPECT_EQ(refusal("vouchers", worth(51), staff), "voucher_exceeds_fees");

  auto reused = worth(150);
  reused["fees_of"] = other.at("reference");
  EXPECT_EQ(
      text_at(world.connect().post("/api/v1/admin/vouchers", serialize(reused), as(staff, "once")),
              "/code"),
      "idempotency_key_reused");
  EXPECT_EQ(at(look(path_of(other) + "/cash"), "/fees_for_voucher/amount"), "200");
}

TEST_F(counter_tenders, exports_tenders_sellers_fees_and_voids) {
  counter(path_of(sell({{"card", 700}, {"cash", 300}})) + "/void");
  counter(path_of(sell_with_voucher({{"cash", 600}})) + "/refunds");
  auto const csv = send("GET", "admin/order-export?format=csv&lang=en", {}, staff).body;
  EXPECT_TRUE(csv.contains("10.00,10.00,0.00,Card; Cash,clerk,yes")) << csv;
  EXPECT_TRUE(csv.contains("8.00,10.00,2.00,Cash; voucher,clerk,no")) << csv;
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
