#include "platform/db/postgres_connect.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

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

// Checks the URL and returns the number of its hosts.
std::int64_t count_hosts(std::string const& url) {
  auto const options = std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)>{
      PQconninfoParse(url.c_str(), nullptr), PQconninfoFree};
  if (!options) {
    fail_malformed_url();
  }
  auto hosts = std::int64_t{1};
  for (auto const* option = options.get(); option->keyword != nullptr; ++option) {
    auto const key = std::string_view{option->keyword};
    auto const value = std::string_view{option->val != nullptr ? option->val : ""};
    if (((key == "host" || key == "dbname") && value.contains('@')) ||
        (key == "port" && value.find_first_not_of("0123456789,") != std::string_view::npos)) {
      fail_malformed_url();
    }
    if (key == "host") {
      hosts += std::ranges::count(value, ',');
    }
  }
  return hosts;
}

}  // namespace

void handle_closer::operator()(pg_conn* handle) const {
  PQfinish(handle);
}

connection_handle open_handle(std::string const& url, milliseconds timeout) {
  // The blocking call is the only one that moves on to the next host when one does not answer. Its
  // limit is per host, in seconds, and at least 2.
  auto const seconds_per_host =
      fmt::to_string(std::max<std::int64_t>(2, timeout.count() / 1000 / count_hosts(url)));
  auto const tcp_timeout = fmt::to_string(timeout.count());
  // The URL overrides the options before it, and those after it override the URL.
  auto const keys = std::to_array<char const*>(
      {"fallback_application_name", "connect_timeout", "tcp_user_timeout", "keepalives_idle",
       "keepalives_interval", "dbname", "target_session_attrs", "client_encoding", nullptr});
  auto const values =
      std::to_array<char const*>({"chepiao", seconds_per_host.c_str(), tcp_timeout.c_str(), "5",
                                  "1", url.c_str(), "read-write", "UTF8", nullptr});
  auto handle = connection_handle{PQconnectdbParams(keys.data(), values.data(), 1)};
  if (PQstatus(handle.get()) != CONNECTION_OK) {
    throw connection_lost{
        fmt::format("cannot connect to PostgreSQL: {}", one_line(PQerrorMessage(handle.get())))};
  }
  auto const* const reported = PQparameterStatus(handle.get(), "server_encoding");
  auto const encoding = std::string_view{reported != nullptr ? reported : ""};
  if (encoding != "UTF8" && encoding != "SQL_ASCII") {
    throw connection_lost{fmt::format("the database has the encoding {}; it needs UTF8", encoding)};
  }
  return handle;
}

}  // namespace chepiao::postgres
