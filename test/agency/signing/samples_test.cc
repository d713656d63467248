#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "test/agency/signing/request_text.h"
#include "test/support/temporary_folder.h"

// The samples of docs/agencies/api-and-signing.md, run as they stand there.

namespace chepiao::signing::test {
namespace {

constexpr auto kSignature = std::string_view{"v1=48VSC4vA6pP1B1uiPmdDmfi+KxSlVQPzH0nQ9VhTarc="};

std::string sample(std::string const& language) {
  auto file = std::ifstream{CHEPIAO_SOURCE_DIR "/docs/agencies/api-and-signing.md"};
  auto const text = std::string{std::istreambuf_iterator<char>{file}, {}};
  auto const fence = "```" + language + "\n";
  auto const start = text.find(fence) + fence.size();
  return text.substr(start, text.find("```", start) - start);
}

std::string printed_by(std::string const& command) {
  auto const pipe =
      std::unique_ptr<FILE, int (*)(FILE*)>{::popen((command + " 2>&1").c_str(), "r"), ::pclose};
  auto out = std::string{};
  auto part = std::array<char, 4096>{};
  while (auto const size = std::fread(part.data(), 1, part.size(), pipe.get())) {
    out.append(part.data(), size);
  }
  return out;
}

bool has(std::string const& program) {
  return !printed_by("command -v " + program).empty();
}

class samples : public ::testing::Test {
 protected:
  std::string run(std::string const& program, std::string const& name, std::string const& text) {
    auto const path = folder_.path() / name;
    std::ofstream{path} << text;
    return printed_by(program + " " + path.string());
  }

 private:
  chepiao::test::temporary_folder folder_;
};

TEST_F(samples, of_the_shell_sign) {
  ASSERT_TRUE(has("openssl"));  // ./dev installs it
  auto const before =
      std::string{"date() { echo 1795190400; }\ncurl() { printf '%s\\n' \"$@\"; }\n"};
  auto const said = run("bash", "sample.sh", before + sample("bash"));
  EXPECT_TRUE(said.contains("X-CP-Signature: " + std::string{kSignature} + "\n")) << said;
}

TEST_F(samples, of_python_sign) {
  ASSERT_TRUE(has("python3"));  // ./dev installs it
  auto const after = R"(
body = b'{"from":"BJP","to":"SHH","date":"2026-11-25"}'
print(signed_headers("POST", "/api/query_av", body, "ak_7Q2mVb1x", "secret_test", "20261120-000003", 1795190400)["X-CP-Signature"])
said = {"username": "agency01", "api_key": "ak_7Q2mVb1x", "requestId": "20261120-000001", "callbackUrl": None, "max": 1.0,
        "sure": True, "passengers": [{"name": "张\n三", "b": None, "a": 2}], "sign_type": "HMAC-SHA256", "timestamp": 1795190400}
said["sign"] = sign(said, "md5k_test_0123456789")
print(json.dumps(said))
)";
  auto const said = run("python3", "sample.py", sample("python") + after);
  auto const line_end = said.find('\n');
  EXPECT_EQ(said.substr(0, line_end), kSignature) << said;
  auto const owner = credential{.username = "agency01", .secret = std::string{kSecret}};
  EXPECT_EQ(verdict_on(request_text{"POST /api/book_pnr\n\n" + said.substr(line_end + 1)}, &owner),
            "holds")
      << said;
}

TEST_F(samples, of_java_sign) {
  if (!has("java")) {
    GTEST_SKIP() << "no java";
  }
  auto const text = sample("java");
  auto const main = R"(
  public static void main(String[] arguments) throws Exception {
    byte[] body = "{\"from\":\"BJP\",\"to\":\"SHH\",\"date\":\"2026-11-25\"}".getBytes(StandardCharsets.UTF_8);
    System.out.println(of("POST", "/api/query_av", 1795190400L, "20261120-000003", body, "secret_test"));
  }
}
)";
  auto const said = run("java", "Signature.java", text.substr(0, text.rfind('}')) + main);
  EXPECT_EQ(said, std::string{kSignature} + "\n");
}

}  // namespace
}  // namespace chepiao::signing::test
