#include "server/console/orders/staff_order_text.h"

#include <map>
#include <optional>
#include <utility>

#include <boost/json.hpp>

#include "identity/accounts/customer_directory.h"
#include "platform/base/bytes.h"
#include "platform/text/json_text.h"

namespace chepiao::api::admin::order_console {
namespace {

// One damaged account must not hide a page of orders.
std::optional<customer> readable_customer(identity const& accounts, account_id id) {
  try {
    return accounts.customers().find(id);
  } catch (corrupt_bytes const&) {
    return std::nullopt;
  }
}

}  // namespace

void append_orders(std::string& out, context const& with, std::span<indexed_order const> orders) {
  auto customers = std::map<account_id, std::string>{};
  out += '[';
  for (auto const& each : orders) {
    auto stored = with.history.kept.find(each.order);
    if (!stored) {
      continue;  // sold while this request was being answered
    }
    auto view = view_of(*std::move(stored));
    view.checked_in = each.checked_in;
    auto& customer = customers[view.account];
    if (customer.empty()) {
      append_customer(customer, with.text.people, view.account);
    }
    out += out.back() == '[' ? "" : ",";
    with.text.append(out, view);
    out.back() = ',';  // reopens the object
    out += "\"channel\":";
    append_quoted(out, kChannelNames.at(std::to_underlying(each.channel)));
    out += ",\"customer\":" + customer + '}';
  }
  out += ']';
}

void append_customer(std::string& out, identity const& accounts, account_id id) {
  auto const found = readable_customer(accounts, id);
  if (!found) {
    out += "null";
    return;
  }
  out += "{\"customer_id\":";
  append_quoted(out, customer_id_text(id));
  out += ",\"kind\":";
  append_quoted(out, name_of(found->kind));
  out += ",\"username\":";
  append_quoted(out, found->username);
  out += '}';
}

void append_staff(std::string& out, identity const& accounts, account_id id) {
  if (id == account_id{}) {
    out += "null";
    return;
  }
  out += "{\"account_id\":";
  append_quoted(out, customer_id_text(id));
  out += ",\"username\":";
  append_quoted(out, accounts.username_of(id).value_or(""));
  out += '}';
}

std::string references_shown(http::response const& response) {
  auto const body = boost::json::parse(response.content());
  auto references = boost::json::array{};
  for (auto const& order : body.at("orders").as_array()) {
    references.push_back(order.at("reference"));
  }
  return boost::json::serialize(boost::json::object{{"orders", std::move(references)}});
}

}  // namespace chepiao::api::admin::order_console
