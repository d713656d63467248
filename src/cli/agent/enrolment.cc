#include "cli/agent/enrolment.h"

#include <algorithm>
#include <span>
#include <stdexcept>
#include <string_view>

#include <fmt/format.h>

#include "platform/http_client/destination.h"
#include "platform/text/byte_view.h"
#include "platform/text/json_members.h"
#include "platform/text/toml_reader.h"

namespace chepiao::agent {
namespace {

constexpr auto kFileMax = std::uint64_t{65'536};

std::filesystem::path file_in(std::filesystem::path const& folder) {
  return folder / "terminal.toml";
}

// It stands between quotes in the file.
bool is_plain(std::string_view text) {
  return !text.empty() && std::ranges::none_of(text, [](char c) {
    return static_cast<unsigned char>(c) <= 0x20 || c == '"' || c == '\\' || c == 0x7F;
  });
}

}  // namespace

terminal_identity read_identity(std::filesystem::path const& folder, io& files) {
  auto const path = file_in(folder);
  auto const bytes = files.read(path, kFileMax);
  if (!bytes) {
    throw std::runtime_error{path.string() + " is missing: enrol with --server and --code"};
  }
  auto const file =
      toml_file{.name = path.string(), .dialect = {.syntax_error = "{file}: {reason}"}};
  auto const all = file.parse(chars_of(*bytes));
  auto out = terminal_identity{.server = all["server"].value_or(std::string{}),
                               .id = all["terminal"].value_or(std::string{}),
                               .secret = all["secret"].value_or(std::string{})};
  if (out.server.empty() || out.id.empty() || out.secret.empty()) {
    toml_reader{file, all}.fail("server, terminal and secret must be strings");
  }
  return out;
}

void enrol(std::filesystem::path const& folder,
           std::string const& server,
           std::string const& code,
           server_line::parts const& with,
           io& files) {
  auto line = server_line{with, {.server = server}};
  auto const answer =
      line.ask({.target = "/api/v1/agent/enrol",
                .body = boost::json::serialize(boost::json::object{{"code", code}})});
  if (!answer) {
    auto const& why = answer.error().text;
    throw std::runtime_error{
        why.empty() ? "the server does not answer; if the code is refused from now on, "
                      "it was used up, and the terminal needs another one"
                    : "the server says: " + why};
  }
  auto const& given = object_at(*answer, "data");
  auto const id = string_at(given, "terminalId");
  auto const secret = string_at(given, "secret");
  if (!is_plain(id) || !is_plain(secret) || !is_plain(server)) {
    throw std::runtime_error{"the server's response is not a terminal enrolment; check --server"};
  }
  auto const text =
      fmt::format("server = \"{}\"\nterminal = \"{}\"\nsecret = \"{}\"\n", server, id, secret);
  files.write_atomic(file_in(folder), std::as_bytes(std::span{text}));
}

void check_server(std::string const& url, bool may_be_plain) {
  auto const to = outbound::destination_in(url);
  auto const has_path = std::ranges::count(url, '/') != 2;
  if (!to || has_path || (to->scheme != "https" && to->scheme != "http")) {
    throw std::runtime_error{
        "the server must be https://HOST or https://HOST:PORT, without a path"};
  }
  auto const is_here = to->host == "localhost" || to->host == "127.0.0.1" || to->host == "::1";
  if (to->scheme == "http" && !is_here && !may_be_plain) {
    throw std::runtime_error{"http:// sends passenger data unencrypted: use https://, or --plain"};
  }
}

}  // namespace chepiao::agent
