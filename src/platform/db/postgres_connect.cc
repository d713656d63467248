#include "platform/db/postgres_connect.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <ranges>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <libpq-fe.h>

#include "platform/db/postgres.h"
#include "platform/db/postgres_errors.h"

namespace chepiao::postgres {
namespace {

// libpq's messages about a malformed URL quote it. So do those about a host, port or database name
// that swallowed part of a password with an unescaped '@' or '/'.
[[noreturn]] void fail_malformed_url() {
  throw connection_lost{
      "the database URL is malformed; write postgresql://USER:PASSWORD@HOST:PORT/DATABASE and "
      "percent-encode special characters"};
}

// The parallel lists of a URL. One that is shorter than `names` is empty or applies to all hosts.
struct host_list {
  std::vector<std::string> names;
  std::vector<std::string> addresses;
  std::vector<std::string> ports;
};

std::vector<std::string> split_list(std::string_view list) {
  auto items = std::vector<std::string>{};
  for (auto const item : std::views::split(list, ',')) {
    items.emplace_back(item.begin(), item.end());
  }
  return items;
}

host_list checked_hosts(std::string const& url) {
  auto const options = std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)>{
      PQconninfoParse(url.c_str(), nullptr), PQconninfoFree};
  if (!options) {
    fail_malformed_url();
  }
  auto hosts = host_list{};
  for (auto const* option = options.get(); option->keyword != nullptr; ++option) {
    auto const key = std::string_view{option->keyword};
    auto const value = std::string_view{option->val != nullptr ? option->val : ""};
    if (((key == "host" || key == "dbname") && value.contains('@')) ||
        (key == "port" && value.find_first_not_of("0123456789,") != std::string_view::npos)) {
      fail_malformed_url();
    }
    if (key == "host") {
      hosts.names = split_list(value);
    } else if (key == "hostaddr") {
      hosts.addresses = split_list(value);
    } else if (key == "port") {
      hosts.ports = split_list(value);
    }
  }
  return hosts;
}

// The host that last accepted a connection. It is tried first: a takeover opens some twenty
// connections, and each would otherwise wait for every dead machine before it in the URL.
class last_primary {
 public:
  void remember(PGconn const* handle) {
    auto const guard = std::lock_guard{mutex_};
    name_ = PQhost(handle);
    port_ = PQport(handle);
  }

  void move_to_front(host_list& hosts) {
    auto const guard = std::lock_guard{mutex_};
    auto const count = hosts.names.size();
    for (auto i = std::size_t{0}; i < count; ++i) {
      if (hosts.names[i] == name_ &&
          (hosts.ports.size() != count || hosts.ports[i].empty() || hosts.ports[i] == port_)) {
        for (auto* const list : {&hosts.names, &hosts.addresses, &hosts.ports}) {
          if (list->size() == count) {
            std::ranges::rotate(*list, list->begin() + static_cast<std::ptrdiff_t>(i));
          }
        }
        return;
      }
    }
  }

 private:
  std::mutex mutex_;
  std::string name_;
  std::string port_;
};

std::string joined(std::vector<std::string> const& list) {
  return fmt::to_string(fmt::join(list, ","));
}

}  // namespace

void handle_closer::operator()(pg_conn* handle) const {
  PQfinish(handle);
}

bool is_away(database const& where) {
  try {
    checked_hosts(where.url);
  } catch (connection_lost const&) {
    return false;
  }
  auto const keys =
      std::to_array<char const*>({"connect_timeout", "dbname", "target_session_attrs", nullptr});
  auto const values = std::to_array<char const*>({"2", where.url.c_str(), "any", nullptr});
  auto const handle = connection_handle{PQconnectdbParams(keys.data(), values.data(), 1)};
  if (PQstatus(handle.get()) != CONNECTION_OK) {
    auto const ping = PQpingParams(keys.data(), values.data(), 1);
    return ping == PQPING_NO_RESPONSE || ping == PQPING_REJECT;
  }
  auto const* const standby = PQparameterStatus(handle.get(), "in_hot_standby");
  return standby != nullptr && std::string_view{standby} == "on";
}

connection_handle open_handle(std::string const& url, milliseconds timeout) {
  static auto primary = last_primary{};
  auto hosts = checked_hosts(url);
  primary.move_to_front(hosts);
  auto const names = joined(hosts.names);
  auto const addresses = joined(hosts.addresses);
  auto const ports = joined(hosts.ports);
  auto const host_count = std::max<std::int64_t>(1, std::ssize(hosts.names));
  // The blocking call is the only one that moves on to the next host when one does not answer. Its
  // limit is per host, in seconds, and at least 2.
  auto const seconds_per_host =
      fmt::to_string(std::max<std::int64_t>(2, timeout.count() / 1000 / host_count));
  auto const tcp_timeout = fmt::to_string(timeout.count());
  // The URL overrides the options before it, and those after it override the URL.
  auto const keys = std::to_array<char const*>(
      {"fallback_application_name", "connect_timeout", "tcp_user_timeout", "keepalives_idle",
       "keepalives_interval", "dbname", "host", "hostaddr", "port", "target_session_attrs",
       "client_encoding", nullptr});
  auto const values = std::to_array<char const*>(
      {"chepiao", seconds_per_host.c_str(), tcp_timeout.c_str(), "5", "1", url.c_str(),
       names.c_str(), addresses.c_str(), ports.c_str(), "read-write", "UTF8", nullptr});
  auto handle = connection_handle{PQconnectdbParams(keys.data(), values.data(), 1)};
  if (PQstatus(handle.get()) != CONNECTION_OK) {
    throw connection_lost{
        fmt::format("cannot connect to PostgreSQL: {}", one_line(PQerrorMessage(handle.get())))};
  }
  primary.remember(handle.get());
  auto const* const reported = PQparameterStatus(handle.get(), "server_encoding");
  auto const encoding = std::string_view{reported != nullptr ? reported : ""};
  if (encoding != "UTF8" && encoding != "SQL_ASCII") {
    throw connection_lost{fmt::format("the database has the encoding {}; it needs UTF8", encoding)};
  }
  return handle;
}

}  // namespace chepiao::postgres
