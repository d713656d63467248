set(CC id_token_test.cc settings_test.cc sign_on_test.cc)
set(LINKS boost_json papers OpenSSL::Crypto)
