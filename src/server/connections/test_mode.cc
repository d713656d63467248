#include "server/connections/test_mode.h"

#include <cstddef>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <boost/json/serialize.hpp>

#include "contract/connections.h"
#include "identity/accounts/identity.h"
#include "platform/base/await_result.h"
#include "platform/db/values.h"
#include "platform/text/ascii.h"
#include "sales/command/test_money.h"
#include "sales/orders/end_test_sales.h"
#include "server/endpoint/testers.h"

namespace chepiao::app::connections {
namespace {

result<test_sales> read_test_sales(pipeline& sales, std::size_t max) {
  return await_result<test_sales>([&](auto done) { sales.find_test_sales(max, std::move(done)); });
}

result<api::contract::TestSales> list_test_sales(api::request_context const& c) {
  constexpr auto kOrdersShown = std::size_t{20};
  auto const found = TRY(read_test_sales(c.sales, kOrdersShown));
  auto out = api::contract::TestSales{.tickets = found.tickets,
                                      .passes = found.passes,
                                      .gift_cards = found.gift_cards,
                                      .waitlist_requests = found.waitlist_requests,
                                      .order_count = found.order_count,
                                      .orders = {}};
  for (auto const id : found.orders) {
    auto const order =
        await_result<order_view>([&](auto done) { c.sales.find_order(id, std::move(done)); });
    if (!order) continue;  // it has ended meanwhile
    out.orders.push_back({.order_id = to_text(id),
                          .reference = to_text(reference_of(order->booking())),
                          .created_at = c.local(order->created_at)});
  }
  return out;
}

result<void> end_listed_test_sales(api::request_context const& c) {
  auto const before = TRY(read_test_sales(c.sales, 0));
  c.audit_summary = boost::json::serialize(boost::json::object{{"orders", before.order_count}});
  return sales::end_test_sales(c.sales);
}

}  // namespace

void enter_mode_of(api::payment_counter::offer const& offer,
                   pipeline& sales,
                   back_office_db& records) {
  auto const was_live = records.read(
      [](sql::connection& db) { return db.prepare("SELECT 1 FROM went_live").step(); });
  auto const store = [&](char const* statement) {
    records.write([&](sql::connection& db) { run_once(db, statement); });
  };
  if (offer.is_test()) {
    if (was_live) store("DELETE FROM went_live");
    sales.take_test_money(offer.is_staging ? test_money::mixed : test_money::apart);
    return;
  }
  sales.take_test_money(test_money::refused);
  if (was_live) return;
  if (auto const ended = sales::end_test_sales(sales); !ended) {
    spdlog::error("the shop is live, but test sales remain ({}); end them under Go live",
                  row_of(ended.error().code).wire_code);
    return;
  }
  store("INSERT INTO went_live VALUES (1)");
  spdlog::info("the shop is live, and has no test sales any more");
}

void add_test_mode_endpoints(api::endpoint_table& table, live_value<std::string> site) {
  table.add<api::op::listTestSales>(list_test_sales);
  table.add<api::op::endTestSales>(end_listed_test_sales);
  table.add<api::op::createPreviewLink>(
      [site =
           std::move(site)](api::request_context const& c) -> result<api::contract::PreviewLink> {
        auto const expires_at = c.time.now() + api::kPreviewLifetime;
        auto const token = api::preview_token(c.accounts.signature(), expires_at);
        return api::contract::PreviewLink{
            .url = fmt::format("{}/#preview={}", trim_end(site.get(), "/"), token),
            .token = token,
            .expires_at = c.local(expires_at)};
      });
}

}  // namespace chepiao::app::connections
