# Receives Alertmanager's notifications for eng/demo.sh, and stores the body of a POST to /NAME as DIRECTORY/NUMBER.NAME.
#   perl receiver.pl HOST:PORT DIRECTORY
# Bash cannot listen on a port. This script uses only perl-base, which every Debian and Ubuntu system has.
use strict;
use warnings;
use IO::Socket::INET;

my ($address, $directory) = @ARGV;
my $server = IO::Socket::INET->new(LocalAddr => $address, Listen => 16, ReuseAddr => 1) or die "cannot listen on $address: $!\n";
mkdir $directory or die "cannot create $directory: $!\n";
$SIG{PIPE} = 'IGNORE';
$/ = "\r\n\r\n";    # Reads all headers at once.

my $count = 0;
while (my $client = $server->accept) {
    my $headers = <$client> // next;
    my ($name) = $headers =~ m{^POST /(\w+) } or next;
    my ($length) = $headers =~ /^Content-Length: (\d+)/mi or next;
    read $client, my $body, $length;

    # The rename keeps the demo from reading half a file.
    open my $file, '>', "$directory/.new" or die "cannot write to $directory: $!\n";
    print $file $body;
    close $file;
    rename "$directory/.new", sprintf('%s/%06d.%s', $directory, ++$count, $name);
    print $client "HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
}
